# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Report a host's CAs and certificates, their expiry, and whether its servers present them."""

from __future__ import annotations

import ssl
import time
from collections.abc import Iterable, Iterator
from contextlib import suppress
from pathlib import Path
from typing import Any

from ..errors import NotReached, Refused
from ..ovsdb.endpoint import Tls, parse_endpoint
from ..ovsdb.transport import open_socket
from .authority import in_use
from .generations import AUTHORITY, CERTIFICATE, CURRENT, KEY, TRUSTED, read_files
from .identity import DAY, retired
from .openssl import PEM, TIMEOUT, certificates, issuers, own_files, read_certificate, without_keys

ARGUMENTS = {
    **TIMEOUT,
    "folder": {"type": "path", "default": "/etc/ovn/pki"},
    "authorities_folder": {"type": "path", "default": "/etc/overlay-ovn/authorities"},
    "endpoints": {"type": "list", "elements": "str", "default": []},
    "wait_timeout": {"type": "int", "default": 30},
}
NAMES = ("central", "chassis")
# The number of days before expiry at which a certificate is reported as a warning, and as a problem.
WARNING, FINDING = 60, 30
# A CA is reported earlier, because the site playbook does not replace it.
CA_WARNING = 365
# The rotate playbook needs a running cluster, which cannot restart with expired CAs.
CA_RECOVERY = (
    "Unless new CAs exist already, rename the CA directory (ovn_pki_folder) on the CA host or replace your own CAs in it, and run the "
    "overlay.ovn.site playbook. Then run the overlay.ovn.rotate playbook with -e ovn_rotate=authorities."
)


def run_pki_info(params: dict, _check_mode: bool) -> dict:
    """Run the pki_info module and return its result."""
    with own_files(params["timeout"]):
        own = {name: read_files(Path(params["folder"], name, CURRENT)) for name in NAMES}
        kept = {name: found for name in NAMES if (found := _authority(Path(params["authorities_folder"], name)))}
        central = certificates(own["central"][AUTHORITY])
        trusted = {"central": central, "chassis": [each for each in certificates(own["central"][TRUSTED]) if each not in central]}
        ends = [*_ends("certificate", {name: [files[CERTIFICATE]] for name, files in own.items()}), *_ends("authority", trusted)]
        signers = {name: issuers(files[CERTIFICATE], files[AUTHORITY]) for name, files in own.items() if files[CERTIFICATE]}
    for endpoint in params["endpoints"]:
        _await_shown(endpoint, Path(params["folder"], "central", CURRENT), params["wait_timeout"])
    return {
        "changed": False,
        "time": int(time.time()),
        "authorities": kept,
        "trusted": trusted,
        "issuers": signers,
        "retired": retired(Path(params["folder"], "central")),
        "ends": ends,
        "warnings": [_told(each, ends) for each in ends if each["days"] < (CA_WARNING if each["kind"] == "authority" else WARNING)],
        "findings": [_told(each, ends) for each in ends if each["days"] < FINDING],
    }


def _authority(folder: Path) -> dict | None:
    file = in_use(folder) / CERTIFICATE
    if not file.exists():
        return None
    pem, starts, expires = without_keys(file.read_text()), None, None
    with suppress(Refused):  # a former CA host may keep an invalid file
        parsed = read_certificate(pem)
        starts, expires = int(parsed.starts), int(parsed.ends)
    return {
        "certificate": pem,
        "written": file.stat().st_mtime,
        "given": file.parent == folder,
        "starts": starts,
        "expires": expires,
        "can_sign": _is_usable_key(file.with_name(KEY)),
    }


def _is_usable_key(file: Path) -> bool:
    """Users may remove or encrypt a CA's key between renewals, also with other tools than OpenSSL, such as Ansible Vault."""
    with suppress(OSError):
        content = file.read_bytes() if file.is_file() else b""
        return b"PRIVATE KEY-----" in content and b"ENCRYPTED" not in content
    return False


def _ends(kind: str, found: dict[str, list[str]]) -> Iterator[dict]:
    for name, pems in found.items():
        for pem in filter(None, pems):
            ends = read_certificate(pem).ends
            yield {
                "kind": kind,
                "name": name,
                "date": time.strftime("%Y-%m-%d", time.gmtime(ends)),
                "days": int((ends - time.time()) // DAY),
            }


def needs_new_ca(end: dict[str, Any], ends: Iterable[dict[str, Any]]) -> bool:
    """Return whether an item of `ends` is a CA, or a certificate that expires together with its CA."""
    return any((each["kind"], each["name"], each["date"]) == ("authority", end["name"], end["date"]) for each in ends)


def _told(end: dict, ends: list[dict]) -> str:
    subject = f"the {end['name']} {'certificate' if end['kind'] == 'certificate' else 'CA certificate'}"
    if end["days"] < 0 and needs_new_ca(end, ends):
        return f"{subject} expired on {end['date']}. {CA_RECOVERY}"
    remedy = "rotate with -e ovn_rotate=authorities" if needs_new_ca(end, ends) else "site (on a DNS server: dns)"
    return f"{subject} {'expired' if end['days'] < 0 else 'expires'} on {end['date']}: to renew it, run the playbook {remedy}"


def _await_shown(endpoint: str, folder: Path, seconds: int) -> None:
    """Wait until the endpoint presents the certificate in this directory. Raise NotReached on timeout."""
    tls = Tls(str(folder / AUTHORITY), str(folder / CERTIFICATE), str(folder / KEY))
    wanted = [ssl.PEM_cert_to_DER_cert(each) for each in PEM.findall(read_files(folder)[CERTIFICATE])]
    deadline = time.monotonic() + seconds
    while True:
        try:
            with open_socket(parse_endpoint(endpoint, "endpoints"), tls, time.monotonic() + 10) as opened:
                if isinstance(opened, ssl.SSLSocket) and opened.getpeercert(binary_form=True) in wanted:
                    return
            reason = "it presents a different certificate"
        except OSError as exc:
            reason = str(exc)
        if time.monotonic() > deadline:
            raise NotReached(
                f"After {seconds} s, {endpoint} still does not present the certificate in {folder}: {reason}. "
                "Restart ovn-central on this host."
            )
        time.sleep(0.2)
