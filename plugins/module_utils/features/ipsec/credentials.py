# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Copy the host's IPsec key and certificates to strongSwan's directory.

Debian's AppArmor profile keeps strongSwan from reading /etc/ovn, and strongSwan reads only one certificate from each file. File names
contain a digest, because ovs-monitor-ipsec renegotiates the tunnels only when a path changes.
"""

from __future__ import annotations

import hashlib
from collections.abc import Collection
from dataclasses import dataclass
from pathlib import Path

from ...errors import Refused
from ...pki.generations import CERTIFICATE, CURRENT, KEY, TRUSTED, read_files
from ...pki.openssl import certificates, openssl
from ...system.files import write_file
from ...system.host_changes import Host, read

SOURCE, TARGET = Path("/etc/ovn/pki/ipsec"), Path("/etc/ipsec.d")
PREFIX = "overlay-ovn-"
OVS_KEYS = ("certificate", "private_key", "ca_cert")


@dataclass(frozen=True)
class Credentials:
    """The content of the files that strongSwan needs, and the Open vSwitch other_config keys that reference them."""

    files: dict[Path, str]
    other_config: dict[str, str]


def _name(text: str) -> str:
    return f"{PREFIX}{hashlib.sha256(text.encode()).hexdigest()[:16]}"


def read_credentials(source: Path, target: Path) -> Credentials:
    """Return the files to install under C(target) for the output of pki_certificate in C(source)."""
    pems = read_files(source / CURRENT)
    if not pems[CERTIFICATE]:
        raise Refused(f"This host has no IPsec certificate in {source}. Run the playbook overlay.ovn.site without --tags.")
    trusted, name = certificates(pems[TRUSTED]), _name(pems[CERTIFICATE])
    issuer_hash = openssl("x509", "-noout", "-issuer_hash", given=pems[CERTIFICATE])
    issuer = next((ca for ca in trusted if openssl("x509", "-noout", "-subject_hash", given=ca) == issuer_hash), trusted[0])
    own = {
        target / f"certs/{name}.pem": pems[CERTIFICATE],
        target / f"private/{name}.pem": pems[KEY],
        target / f"certs/{name}-ca.pem": issuer,
    }
    return Credentials({**own, **{target / f"cacerts/{_name(ca)}.pem": ca for ca in trusted}}, dict(zip(OVS_KEYS, map(str, own))))


def install(host: Host, files: dict[Path, str]) -> bool:
    """Write the files that differ, without showing their content. Return whether any was written."""
    written = [path for path, text in files.items() if read(path) != text and host.announce(f"Install {path}.")]
    for path in written:
        path.parent.mkdir(parents=True, exist_ok=True)
        write_file(path, files[path], 0o600)
    return bool(written)


def delete_others(host: Host, target: Path, keep: Collection[Path]) -> bool:
    """Delete the previously installed files that are not in C(keep). Return whether a trusted CA was deleted."""
    deleted = [path for path in sorted(target.glob(f"*/{PREFIX}*.pem")) if path not in keep and host.announce(f"Delete {path}.")]
    for path in deleted:
        path.unlink()
    return any(path.parent.name == "cacerts" for path in deleted)
