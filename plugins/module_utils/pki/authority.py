# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""An authority: a key that signs, and its own certificate, in a folder that its owner alone may read."""

from __future__ import annotations

import os
import secrets
import tempfile
from pathlib import Path

from ..errors import InvalidInput, Refused
from .openssl import alternative, name_faults, openssl, own_files, read_certificate

REQUEST = {
    "common_name": {"type": "str", "required": True},
    "names": {"type": "list", "elements": "str", "default": []},
    "pem": {"type": "str", "required": True},
}
ARGUMENTS = {
    "name": {"type": "str", "required": True},
    "folder": {"type": "path", "default": "/etc/ovn/pki/authorities"},
    "valid_days": {"type": "int", "default": 3650},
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
    """The result of the module."""
    faults = [fault for number, each in enumerate(params["requests"])
              for fault in name_faults(f"requests[{number}].", each["common_name"], each["names"])]
    faults += name_faults("", params["name"], [])
    if faults:
        raise InvalidInput(faults)
    with own_files():
        return _run(Path(params["folder"]) / params["name"], params, check_mode)


def _run(authority: Path, params: dict, check_mode: bool) -> dict:
    missing = not (authority / "cert.pem").exists()
    if missing and not check_mode:
        _make(authority, params["name"], params["valid_days"])
    signed = {} if check_mode else {each["common_name"]: _sign(authority, each, params["certificate_days"]) for each in params["requests"]}
    certificate = "" if missing and check_mode else (authority / "cert.pem").read_text()
    return {"changed": missing or bool(params["requests"]), "certificate": certificate, "signed": signed}


def _make(authority: Path, name: str, days: int) -> None:
    """All of it or nothing: a key without its certificate would look like an authority that is there."""
    authority.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
    with tempfile.TemporaryDirectory(dir=authority.parent) as folder:
        new = Path(folder) / "new"
        new.mkdir(mode=0o700)
        told = Path(folder) / "settings"
        told.write_text(OF_AUTHORITY.format(name=name))
        openssl("req", "-x509", "-config", str(told), "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-384", "-nodes", "-days", str(days),
                "-keyout", str(new / "key.pem"), "-out", str(new / "cert.pem"))
        os.rename(new, authority)


def _sign(authority: Path, request: dict, days: int) -> str:
    """The certificate for a request: it names the hosts that the task says, whatever the request asks for."""
    with tempfile.NamedTemporaryFile("w", encoding="utf-8") as told:
        names = ",".join(map(alternative, request["names"]))
        told.write(OF_CERTIFICATE + (f"subjectAltName = {names}\n" if names else ""))
        told.flush()
        signed = openssl("x509", "-req", "-CA", str(authority / "cert.pem"), "-CAkey", str(authority / "key.pem"), "-days", str(days),
                         "-set_serial", f"0x{secrets.token_hex(16)}", "-extfile", told.name, given=request["pem"])
    asked = read_certificate(signed).common_name
    if asked != request["common_name"]:
        raise Refused(f"requests: the one of {request['common_name']} asks for a certificate of {asked!r}.", "None is returned.")
    return signed
