# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Manage a host's private key, certificate and trusted CA certificates."""

from __future__ import annotations

import math
import shutil
import time
from pathlib import Path
from typing import Any

from ..errors import InvalidInput, Refused
from ..system.files import create_directory, write_file
from .clocks import is_early
from .generations import AUTHORITY, CERTIFICATE, CURRENT, KEY, TRUSTED, put, read_files
from .openssl import TIMEOUT, Certificate, certificates, name_faults, objection, openssl, own_files, read_certificate, spelt, without_keys

ARGUMENTS = {
    **TIMEOUT,
    "folder": {"type": "path", "required": True},
    "common_name": {"type": "str", "required": True},
    "names": {"type": "list", "elements": "str", "default": []},
    "authority": {"type": "str", "required": True},
    "ca_certs": {"type": "list", "elements": "str", "default": []},
    "certificate": {"type": "str"},
    "certificate_file": {"type": "path"},
    "private_key_file": {"type": "path"},
    "key_type": {"type": "str", "choices": ["ec", "rsa"], "default": "ec"},
    "renew": {"type": "bool", "default": False},
    "renew_days": {"type": "int", "default": 60},
    "renew_early": {"type": "bool", "default": False},
    "ca_expires": {"type": "int"},
    "clocks": {"type": "list", "elements": "int", "default": []},
}
RULES = {"required_together": [("certificate_file", "private_key_file")], "mutually_exclusive": [("certificate", "certificate_file")]}
DAY = 86400
YEAR = 365 * DAY
NEXT = "next"
# The file that lists retired CAs. A daemon started before this file was written still trusts them.
RETIRED = "retired"
SETTINGS = "[req]\ndistinguished_name = name\nprompt = no\n[name]\nCN = {name}\n"
NEW_KEY = {"ec": ("ec", "-pkeyopt", "ec_paramgen_curve:P-256"), "rsa": ("rsa:3072",)}
STAYS = "The existing certificate was not changed."


def run_pki_certificate(params: dict, check_mode: bool) -> dict:
    """Run the pki_certificate module and return its result."""
    faults = name_faults("", params["common_name"], params["names"])
    if faults:
        raise InvalidInput(faults)
    with own_files(params["timeout"]):
        return _run(Path(params["folder"]), params, check_mode)


def _run(folder: Path, params: dict, check_mode: bool) -> dict:
    """Update the files. Trusted CAs are written first, so all hosts trust a new CA before any presents a certificate from it."""
    has = read_files(folder / CURRENT)
    files = {
        **has,
        AUTHORITY: "".join(certificates(params["authority"])),
        TRUSTED: "".join(certificates(*params["ca_certs"] or [params["authority"]])),
    }
    shown = read_certificate(has[CERTIFICATE]) if has[KEY] and has[CERTIFICATE] else None
    unusable, reason = _lack(shown, files, params)
    current = None if unusable else has[CERTIFICATE]
    if shown and not unusable and _is_early(shown, files, params):
        unusable, reason = True, "the certificate is not valid yet"
    warnings: list[str] = []
    if params["certificate_file"]:
        (files, warnings), reason = _replace(files, _given(files, params), current, params), ""
    differs = bool(reason) or files != has
    result = {
        "changed": differs,
        "differs": differs,
        "usable": not unusable,
        "reason": reason,
        "request": None,
        "common_name": shown.common_name if shown else "",
    }
    if check_mode:
        return {**result, "warnings": warnings} if warnings else result
    if reason and params["certificate"]:
        signed = {KEY: (folder / NEXT / KEY).read_text(), CERTIFICATE: without_keys(params["certificate"])}
        _require_signed({**files, **signed})
        files, warnings = _replace(files, signed, current, params)
        result["changed"] = files != has
    elif reason:
        pem = _request(folder, params["common_name"], params["key_type"])
        result["request"] = {"common_name": params["common_name"], "names": params["names"], "pem": pem}
    if files != has and not (unusable and result["request"]):
        _put(folder, has, files)
    if not result["request"]:
        shutil.rmtree(folder / NEXT, ignore_errors=True)
    return {**result, "warnings": warnings} if warnings else result


def _replace(files: dict[str, str], new: dict[str, str], current: str | None, params: dict[str, Any]) -> tuple[dict[str, str], list[str]]:
    """Return the files with a new key and certificate, and warnings. One that is not valid yet does not replace a C(current) certificate."""
    replaced = {**files, **new}
    if current in (None, new[CERTIFICATE]) or not _is_early(read_certificate(new[CERTIFICATE]), replaced, params):
        return replaced, []
    now = time.strftime("%Y-%m-%d %H:%M", time.gmtime(time.time()))
    return files, [
        f"This host keeps its certificate in {params['folder']}, because the new one or its CA is not valid yet. The host's time is {now} "
        "UTC. Correct the clock of the CA host or of this host, and run the task again."
    ]


def _is_early(certificate: Certificate, files: dict[str, str], params: dict[str, Any]) -> bool:
    """Return whether a certificate, or the CA that has issued it, is not valid yet."""
    clocks = [time.time(), *(params.get("clocks") or ())]
    if is_early(certificate.starts, clocks):
        return True
    cas = certificates(files[AUTHORITY])
    started = [pem for pem in cas if not is_early(read_certificate(pem).starts, clocks)]
    if started == cas:
        return False
    return not started or bool(objection(files[CERTIFICATE], "".join(started)))


def _lack(has: Certificate | None, files: dict[str, str], params: dict) -> tuple[bool, str]:
    """Return whether the certificate is unusable, and the reason to replace it (empty if there is none)."""
    if not has:
        return True, "the host has no certificate"
    now, ca_expires = time.time(), params["ca_expires"] or math.inf
    if objection(files[CERTIFICATE], files[AUTHORITY], check_dates=True):
        if objection(files[CERTIFICATE], files[AUTHORITY]):
            return True, "the certificate was not issued by a trusted CA"
        if ca_expires > now and _has_expired_issuer(files):
            return True, "the CA that issued the certificate has expired"
    if has.common_name != params["common_name"] and not (params["certificate_file"] and params["names"]):
        return True, f"the certificate has the common name {has.common_name}"
    if has.names != {spelt(name) for name in params["names"]}:
        return False, f"the certificate is valid for {', '.join(sorted(has.names)) or 'no host'}"
    if has.ends < now + _renewal_period(has, params) and ca_expires > max(has.ends, now):
        return has.ends < now, f"the certificate expires on {time.strftime('%Y-%m-%d', time.gmtime(has.ends))}"
    return has.ends < now, "renewal was requested" if params["renew"] else ""


def _renewal_period(certificate: Certificate, params: dict[str, Any]) -> float:
    """Return how many seconds before its expiry a certificate is renewed."""
    early = min(YEAR, (certificate.ends - certificate.starts) / 3) if params["renew_early"] else -math.inf
    return max(early, float(params["renew_days"] * DAY))


def _has_expired_issuer(files: dict[str, str]) -> bool:
    """Return whether the certificate depends on an expired CA, although a valid CA is trusted too."""
    valid = [pem for pem in certificates(files[AUTHORITY]) if read_certificate(pem).ends > time.time()]
    return bool(valid and objection(files[CERTIFICATE], "".join(valid)))


def _given(files: dict[str, str], params: dict) -> dict[str, str]:
    """Return the user-provided key and certificate. Raise Refused if peers would reject them."""
    given = {KEY: Path(params["private_key_file"]).read_text(), CERTIFICATE: without_keys(Path(params["certificate_file"]).read_text())}
    has, names = read_certificate(given[CERTIFICATE]), params["names"]
    against = objection(given[CERTIFICATE], files[AUTHORITY], ("sslclient", "sslserver") if names else ("sslclient",))
    for is_wrong, fault in (
        (not _is_pair(given), f"does not match the private key {params['private_key_file']}."),
        (has.ends < time.time(), "has expired. Provide a new certificate."),
        (against, f"must be signed by the CA and allow clientAuth (on a server also serverAuth): {against}"),
        (names and spelt(names[0]) not in has.names, f"does not have {''.join(names[:1])} as a subjectAltName, which clients verify."),
        (not names and has.common_name != params["common_name"], f"has the CN {has.common_name}. Its CN must be {params['common_name']}."),
    ):
        if is_wrong:
            raise Refused(f"certificate_file: {params['certificate_file']} {fault}", STAYS)
    return given


def _request(folder: Path, name: str, key_type: str) -> str:
    """Generate the next private key, which never leaves the host, and return its certificate signing request."""
    create_directory(folder)
    coming = folder / NEXT
    shutil.rmtree(coming, ignore_errors=True)
    coming.mkdir(mode=0o700)
    settings = coming / "settings"
    write_file(settings, SETTINGS.format(name=name))
    return openssl("req", "-new", "-config", str(settings), "-newkey", *NEW_KEY[key_type], "-nodes", "-keyout", str(coming / KEY))


def _is_pair(files: dict[str, str]) -> bool:
    return openssl("x509", "-noout", "-pubkey", given=files[CERTIFICATE]) == openssl(
        "pkey", "-pubout", "-passin", "pass:", given=files[KEY]
    )


def _require_signed(files: dict[str, str]) -> None:
    if not _is_pair(files):
        raise Refused(
            (
                "certificate: the certificate does not match the private key that this host generated last. "
                "Run the task without the certificate option, and sign the request that it returns."
            ),
            STAYS,
        )
    if against := objection(files[CERTIFICATE], files[AUTHORITY]):
        raise Refused(
            f"certificate: verification failed. The authority option must contain the whole chain up to the root CA: {against}", STAYS
        )


def retired(folder: Path) -> list[str]:
    return certificates((folder / RETIRED).read_text()) if (folder / RETIRED).exists() else []


def _put(folder: Path, had: dict[str, str], files: dict[str, str]) -> None:
    before = retired(folder)
    now = sorted({*before, *certificates(had[TRUSTED])} - set(certificates(files[TRUSTED])))
    if now != before:
        write_file(folder / RETIRED, "".join(now))
    previous = (folder / CURRENT / CERTIFICATE).resolve()
    put(folder, files)
    # The previous directory remains, and releases before 0.7.0 copied a key from certificate_file into it.
    if had[CERTIFICATE] != without_keys(had[CERTIFICATE]):
        previous.chmod(0o600)
