"""An authority of the lab's own, which vouches for the sites that bare machines fetch from. Their image trusts it.

Debian 13's Python verifies strictly (`ssl.VERIFY_X509_STRICT`), so certificates need key identifiers, and the CA
a key usage.
"""

from __future__ import annotations

from collections.abc import Iterable
from datetime import UTC, datetime, timedelta
from pathlib import Path

from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.x509.oid import NameOID

CERTIFICATE, KEY = "authority.crt", "authority.key"
_YEARS = timedelta(days=3650)
_DAY = timedelta(days=1)
_SIGNS_CERTIFICATES = x509.KeyUsage(
    digital_signature=False,
    content_commitment=False,
    key_encipherment=False,
    data_encipherment=False,
    key_agreement=False,
    key_cert_sign=True,
    crl_sign=False,
    encipher_only=False,
    decipher_only=False,
)


def make(folder: Path) -> Path:
    """Returns the file of its certificate; the key lies beside it, for its owner alone."""
    key = ec.generate_private_key(ec.SECP256R1())
    name = _name("the lab's authority")
    signed = (
        _begun(name, name, key.public_key(), _YEARS)
        .add_extension(x509.BasicConstraints(ca=True, path_length=0), critical=True)
        .add_extension(_SIGNS_CERTIFICATES, critical=True)
        .add_extension(x509.SubjectKeyIdentifier.from_public_key(key.public_key()), critical=False)
        .sign(key, hashes.SHA256())
    )
    _write(folder / KEY, key)
    (folder / CERTIFICATE).write_bytes(signed.public_bytes(serialization.Encoding.PEM))
    return folder / CERTIFICATE


def issue(folder: Path, names: Iterable[str], into: Path) -> tuple[Path, Path]:
    """Returns the files of a certificate for these names, and of its key, within `into`. `folder` is the authority's."""
    own = x509.load_pem_x509_certificate((folder / CERTIFICATE).read_bytes())
    signer = serialization.load_pem_private_key((folder / KEY).read_bytes(), None)
    assert isinstance(signer, ec.EllipticCurvePrivateKey)
    key = ec.generate_private_key(ec.SECP256R1())
    signed = (
        _begun(_name("the lab's internet"), own.subject, key.public_key(), _YEARS)
        .add_extension(x509.SubjectAlternativeName([x509.DNSName(each) for each in names]), critical=False)
        .add_extension(
            x509.AuthorityKeyIdentifier.from_issuer_public_key(signer.public_key()), critical=False
        )
        .sign(signer, hashes.SHA256())
    )
    _write(into / "site.key", key)
    (into / "site.crt").write_bytes(signed.public_bytes(serialization.Encoding.PEM))
    return into / "site.crt", into / "site.key"


def _begun(
    subject: x509.Name, issuer: x509.Name, key: ec.EllipticCurvePublicKey, lasts: timedelta
) -> x509.CertificateBuilder:
    now = datetime.now(UTC)
    return (
        x509.CertificateBuilder()
        .subject_name(subject)
        .issuer_name(issuer)
        .public_key(key)
        .serial_number(x509.random_serial_number())
        .not_valid_before(now - _DAY)
        .not_valid_after(now + lasts)
    )


def _name(text: str) -> x509.Name:
    return x509.Name([x509.NameAttribute(NameOID.COMMON_NAME, text)])


def _write(file: Path, key: ec.EllipticCurvePrivateKey) -> None:
    file.touch(mode=0o600)
    file.write_bytes(
        key.private_bytes(
            serialization.Encoding.PEM, serialization.PrivateFormat.PKCS8, serialization.NoEncryption()
        )
    )
