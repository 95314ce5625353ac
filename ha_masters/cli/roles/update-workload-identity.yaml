title: ha-masters update, workload identity
description: Manages the pool and the provider of workloadIdentity. Grant roles/iam.workloadIdentityPoolViewer too
stage: GA
includedPermissions:
# As roles/iam.workloadIdentityPoolAdmin names them.
- iam.googleapis.com/workloadIdentityPoolProviders.create
- iam.googleapis.com/workloadIdentityPoolProviders.delete
- iam.googleapis.com/workloadIdentityPoolProviders.get
- iam.googleapis.com/workloadIdentityPoolProviders.update
- iam.googleapis.com/workloadIdentityPools.create
- iam.googleapis.com/workloadIdentityPools.delete
- iam.googleapis.com/workloadIdentityPools.get
- iam.googleapis.com/workloadIdentityPools.update
