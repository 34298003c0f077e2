# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Create a certificate authority (CA) in a private directory, and issue certificates with it."""

from __future__ import annotations

import math
import secrets
import tempfile
import time
from pathlib import Path
from typing import Any

from ..errors import InvalidInput, Refused
from ..system.files import create_directory
from .generations import CERTIFICATE, CURRENT, KEY, put
from .openssl import TIMEOUT, alternative, name_faults, openssl, own_files, read_certificate, without_keys

DEFAULT_DAYS = 3650
DEFAULT_CERTIFICATE_DAYS = 730
REQUEST = {
    "common_name": {"type": "str", "required": True},
    "names": {"type": "list", "elements": "str", "default": []},
    "unit": {"type": "str", "choices": ["ipsec"]},
    "pem": {"type": "str", "required": True},
}
ARGUMENTS = {
    **TIMEOUT,
    "name": {"type": "str", "required": True},
    "folder": {"type": "path", "default": "/etc/overlay-ovn/authorities"},
    "valid_days": {"type": "int", "default": DEFAULT_DAYS},
    "renew": {"type": "bool", "default": False},
    "requests": {"type": "list", "elements": "dict", "options": REQUEST, "default": []},
    "certificate_days": {"type": "int", "default": DEFAULT_CERTIFICATE_DAYS},
    "until_ca_expires": {"type": "bool", "default": False},
    "max_days": {"type": "int"},
}
# Certificates are valid from this many seconds before signing, so that hosts with slow clocks accept them.
BACKDATE = 86400
DATE_FORMAT = "%Y%m%d%H%M%SZ"
REQUEST_SETTINGS = "[req]\ndistinguished_name = name\nprompt = no\n[name]\nCN = CA\n"
SIGNING_SETTINGS = """\
[ca]
default_ca = signing
[signing]
database = index
new_certs_dir = .
rand_serial = yes
default_md = sha256
string_mask = utf8only
policy = subject
x509_extensions = extensions
[subject]
organizationalUnitName = optional
commonName = supplied
[extensions]
"""
# Strict verification (Python 3.13) requires the key identifiers.
OF_AUTHORITY = """\
basicConstraints = critical, CA:TRUE, pathlen:0
keyUsage = critical, keyCertSign, cRLSign
subjectKeyIdentifier = hash
"""
# RAFT members connect to each other, so certificates need both serverAuth and clientAuth.
OF_CERTIFICATE = """\
basicConstraints = critical, CA:FALSE
keyUsage = critical, digitalSignature
extendedKeyUsage = serverAuth, clientAuth
subjectKeyIdentifier = hash
authorityKeyIdentifier = keyid
"""


def run_pki_authority(params: dict, check_mode: bool) -> dict:
    """Run the pki_authority module and return its result."""
    faults = [
        fault
        for number, each in enumerate(params["requests"])
        for fault in name_faults(f"requests[{number}].", each["common_name"], each["names"])
    ]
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
        raise Refused(
            (
                f"The CA directory {files} has no {KEY}, so no certificate can be issued for "
                f"{', '.join(each['common_name'] for each in params['requests'])}. "
                "Add the CA key, or provide your own certificates for these hosts in ovn_pki_files."
            ),
            "The existing certificates were not changed.",
        )
    if new and not check_mode:
        _make(authority, params["name"], params["valid_days"])
    certificate = "" if new and check_mode else without_keys((files / CERTIFICATE).read_text())
    signed = {}
    if params["requests"] and not check_mode:
        expiry = _expiry(certificate, params)
        signed = {each["common_name"]: _sign(files, each, expiry) for each in params["requests"]}
    result = {"changed": new or bool(params["requests"]), "certificate": certificate, "signed": signed}
    if (
        not new
        and files != authority
        and params["valid_days"] != DEFAULT_DAYS
        and (days := _valid_days(certificate)) != params["valid_days"]
    ):
        return {
            **result,
            "warnings": [f"valid_days: the existing CA keeps its validity period of {days} days. To replace the CA, set renew: true."],
        }
    return result


def _valid_days(certificate: str) -> int:
    """Return the validity period with which a certificate was issued."""
    issued = read_certificate(certificate)
    return round((issued.ends - issued.starts - BACKDATE) / 86400)


def _expiry(ca_certificate: str, params: dict[str, Any]) -> list[str]:
    """Return the options of openssl-ca(1) that set the expiry of a host certificate."""
    days, limits = params["certificate_days"], [params["max_days"]] if params["max_days"] else []
    if params["until_ca_expires"]:
        # A play can set certificate_days for the pki role through module_defaults.
        limits += [] if days == DEFAULT_CERTIFICATE_DAYS else [days]
        ends = read_certificate(ca_certificate).ends
        if 0 < (ends - time.time()) / 86400 < min(limits, default=math.inf):
            return ["-enddate", time.strftime(DATE_FORMAT, time.gmtime(ends))]
        return ["-days", str(min(limits, default=days))]
    return ["-days", str(min([days, *limits]))]


def _make(authority: Path, name: str, days: int) -> None:
    """Create a CA with a unique subject, because hosts trust both the old and the new CA during a rotation."""
    create_directory(authority, 0o700)
    with tempfile.TemporaryDirectory(dir=authority) as folder:
        settings, key = Path(folder, "settings"), Path(folder, KEY).absolute()
        settings.write_text(REQUEST_SETTINGS)
        request = openssl(
            "req", "-new", "-config", str(settings), "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-384", "-nodes", "-keyout", str(key)
        )
        subject = f"/OU={time.strftime('%Y-%m-%d')} {secrets.token_hex(4)}/CN={name}"
        certificate = _issue(request, subject, OF_AUTHORITY, ["-days", str(days)], ["-selfsign", "-keyfile", str(key)])
        put(authority, {KEY: key.read_text(), CERTIFICATE: certificate})


def _sign(authority: Path, request: dict, expiry: list[str]) -> str:
    """Return a certificate with the names given in the task. Names in the signing request are ignored."""
    names = ",".join(map(alternative, request["names"]))
    extensions = OF_CERTIFICATE + (f"subjectAltName = {names}\n" if names else "")
    signer = ["-cert", str(authority.absolute() / CERTIFICATE), "-keyfile", str(authority.absolute() / KEY)]
    unit = f"/OU={request['unit']}" if request.get("unit") else ""
    return _issue(request["pem"], f"{unit}/CN={request['common_name']}", extensions, expiry, signer)


def _issue(request: str, subject: str, extensions: str, expiry: list[str], signer: list[str]) -> str:
    """Sign a request with openssl-ca(1), which can set the start date and the subject in OpenSSL 1.1.1 and later."""
    start = time.strftime(DATE_FORMAT, time.gmtime(time.time() - BACKDATE))
    with tempfile.TemporaryDirectory() as folder:
        for name, text in {"settings": SIGNING_SETTINGS + extensions, "index": "", "request": request}.items():
            Path(folder, name).write_text(text, encoding="utf-8")
        return openssl(
            "ca",
            "-batch",
            "-notext",
            "-config",
            "settings",
            "-in",
            "request",
            *signer,
            "-passin",
            "pass:",
            "-subj",
            subject,
            "-startdate",
            start,
            *expiry,
            cwd=folder,
        )
