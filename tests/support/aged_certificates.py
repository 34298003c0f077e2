# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Age certificates by signing them again with earlier dates, because containers share the machine's clock."""

from datetime import timedelta
from functools import cache

from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization


def age(days, *folders):
    """Move the dates of the current certificates below these directories into the past. The directories must include the CAs' keys."""
    current = [each for folder in folders for each in folder.rglob("current")]
    keys = {}
    for folder in current:
        key = serialization.load_pem_private_key((folder / "key.pem").read_bytes(), None)
        keys[x509.load_pem_x509_certificate((folder / "cert.pem").read_bytes()).subject] = key

    @cache
    def aged(old):
        start, end = (each - timedelta(days) for each in (old.not_valid_before_utc, old.not_valid_after_utc))
        builder = x509.CertificateBuilder(old.issuer, old.subject, old.public_key(), old.serial_number, start, end, list(old.extensions))
        return builder.sign(keys[old.issuer], hashes.SHA256()).public_bytes(serialization.Encoding.PEM)

    for file in (file for folder in current for file in folder.glob("*.pem") if file.name != "key.pem"):
        file.write_bytes(b"".join(sorted(map(aged, x509.load_pem_x509_certificates(file.read_bytes())))))


def expiry(file):
    return x509.load_pem_x509_certificate(file.read_bytes()).not_valid_after_utc
