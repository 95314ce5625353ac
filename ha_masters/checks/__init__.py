"""What a run finds out before it registers a resource. `outlook` has the list of checks."""
