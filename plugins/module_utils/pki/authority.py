# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Create a certificate authority (CA) in a private directory, and issue certificates with it."""

from __future__ import annotations

import secrets
import tempfile
import time
from pathlib import Path

from ..errors import InvalidInput, Refused
from .generations import CERTIFICATE, CURRENT, KEY, create_directory, put
from .openssl import TIMEOUT, alternative, name_faults, openssl, own_files

REQUEST = {
    "common_name": {"type": "str", "required": True},
    "names": {"type": "list", "elements": "str", "default": []},
    "pem": {"type": "str", "required": True},
}
ARGUMENTS = {
    **TIMEOUT,
    "name": {"type": "str", "required": True},
    "folder": {"type": "path", "default": "/etc/overlay-ovn/authorities"},
    "valid_days": {"type": "int", "default": 3650},
    "renew": {"type": "bool", "default": False},
    "requests": {"type": "list", "elements": "dict", "options": REQUEST, "default": []},
    "certificate_days": {"type": "int", "default": 730},
}
# Who checks strictly (Python 3.13) wants the identifiers of the keys, too.
OF_AUTHORITY = """\
[req]
distinguished_name = name
x509_extensions = authority
prompt = no
[name]
OU = {serial}
CN = {name}
[authority]
basicConstraints = critical, CA:TRUE, pathlen:0
keyUsage = critical, keyCertSign, cRLSign
subjectKeyIdentifier = hash
"""
# The servers of a cluster are clients of each other.
OF_CERTIFICATE = """\
basicConstraints = critical, CA:FALSE
keyUsage = critical, digitalSignature
extendedKeyUsage = serverAuth, clientAuth
subjectKeyIdentifier = hash
authorityKeyIdentifier = keyid
"""


def run_pki_authority(params: dict, check_mode: bool) -> dict:
    """Run the pki_authority module and return its result."""
    faults = [fault for number, each in enumerate(params["requests"])
              for fault in name_faults(f"requests[{number}].", each["common_name"], each["names"])]
    faults += name_faults("", params["name"], [])
    if faults:
        raise InvalidInput(faults)
    with own_files(params["timeout"]):
        return _run(Path(params["folder"]) / params["name"], params, check_mode)


def in_use(authority: Path) -> Path:
    """Return the directory with the CA's files: the top directory for a user-provided CA, otherwise the current generation."""
    return authority if (authority / CERTIFICATE).exists() else authority / CURRENT


def _run(authority: Path, params: dict, check_mode: bool) -> dict:
    files = in_use(authority)
    new = not (files / CERTIFICATE).exists() or params["renew"] and files != authority
    if not new and params["requests"] and not (files / KEY).exists():
        raise Refused((
            f"The CA directory {files} has no {KEY}, so no certificate can be issued for "
            f"{', '.join(each['common_name'] for each in params['requests'])}. "
            "Add the CA key, or provide your own certificates for these hosts in ovn_pki_files."
        ), "The existing certificates were not changed.")
    if new and not check_mode:
        _make(authority, params["name"], params["valid_days"])
    signed = {} if check_mode else {each["common_name"]: _sign(files, each, params["certificate_days"]) for each in params["requests"]}
    certificate = "" if new and check_mode else (files / CERTIFICATE).read_text()
    return {"changed": new or bool(params["requests"]), "certificate": certificate, "signed": signed}


def _make(authority: Path, name: str, days: int) -> None:
    """Create a CA with a unique subject, because hosts trust both the old and the new CA during a rotation."""
    create_directory(authority, 0o700)
    with tempfile.TemporaryDirectory(dir=authority) as folder:
        told, key = Path(folder, "settings"), Path(folder, KEY)
        told.write_text(OF_AUTHORITY.format(name=name, serial=f"{time.strftime('%Y-%m-%d')} {secrets.token_hex(4)}"))
        certificate = openssl("req", "-x509", "-config", str(told), "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-384", "-nodes",
                              "-days", str(days), "-keyout", str(key))
        put(authority, {KEY: key.read_text(), CERTIFICATE: certificate})


def _sign(authority: Path, request: dict, days: int) -> str:
    """Return a certificate with the names given in the task. Names in the signing request are ignored."""
    with tempfile.NamedTemporaryFile("w", encoding="utf-8") as told:
        names = ",".join(map(alternative, request["names"]))
        told.write(OF_CERTIFICATE + (f"subjectAltName = {names}\n" if names else ""))
        told.flush()
        return openssl("x509", "-req", "-CA", str(authority / CERTIFICATE), "-CAkey", str(authority / KEY), "-passin", "pass:", "-days", str(days),
                       "-subj", f"/CN={request['common_name']}", "-set_serial", f"0x{secrets.token_hex(16)}", "-extfile", told.name,
                       given=request["pem"])
