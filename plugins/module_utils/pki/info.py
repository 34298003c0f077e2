# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Report a host's CAs and certificates, their expiry, and whether its servers present them."""

from __future__ import annotations

import ssl
import time
from collections.abc import Iterator
from pathlib import Path

from ..errors import NotReached
from ..ovsdb.endpoint import Tls, parse_endpoint
from ..ovsdb.transport import open_socket
from .authority import in_use
from .generations import AUTHORITY, CERTIFICATE, CURRENT, KEY, TRUSTED, read_files
from .identity import DAY, retired
from .openssl import PEM, TIMEOUT, certificates, own_files, read_certificate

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


def run_pki_info(params: dict, _check_mode: bool) -> dict:
    """Run the pki_info module and return its result."""
    with own_files(params["timeout"]):
        own = {name: read_files(Path(params["folder"], name, CURRENT)) for name in NAMES}
        kept = {name: found for name in NAMES if (found := _authority(Path(params["authorities_folder"], name)))}
        central = certificates(own["central"][AUTHORITY])
        trusted = {"central": central, "chassis": [each for each in certificates(own["central"][TRUSTED]) if each not in central]}
        ends = [*_ends("certificate", {name: [files[CERTIFICATE]] for name, files in own.items()}), *_ends("authority", trusted)]
    for endpoint in params["endpoints"]:
        _await_shown(endpoint, Path(params["folder"], "central", CURRENT), params["wait_timeout"])
    return {
        "changed": False,
        "authorities": kept,
        "trusted": trusted,
        "retired": retired(Path(params["folder"], "central")),
        "ends": ends,
        "warnings": [_told(each) for each in ends if each["days"] < WARNING],
        "findings": [_told(each) for each in ends if each["days"] < FINDING],
    }


def _authority(folder: Path) -> dict | None:
    file = in_use(folder) / CERTIFICATE
    return {"certificate": file.read_text(), "written": file.stat().st_mtime, "given": file.parent == folder} if file.exists() else None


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


def _told(end: dict) -> str:
    kind = "certificate" if end["kind"] == "certificate" else "CA certificate"
    remedy = "site (on a DNS server: dns)" if end["kind"] == "certificate" else "rotate with -e ovn_rotate=authorities"
    return (
        f"the {end['name']} {kind} {'expired' if end['days'] < 0 else 'expires'} on {end['date']}: to renew it, run the playbook {remedy}"
    )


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
