# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The interconnect_daemon task: run ovn-ic on a central host."""

from __future__ import annotations

import re
import time
from pathlib import Path
from typing import Any

from ...cluster.control import ask
from ...cluster.exchange import locked
from ...errors import Fault, InvalidInput, NotReached
from ...ovsdb.endpoint import parse_endpoints
from ...pki.generations import AUTHORITY, CERTIFICATE, KEY
from ...pki.openssl import certificates
from .service import FOLDER, RUN, Host, Service, read, reject_unmanaged

FLAGS = {"northbound": "ovnnb-db", "southbound": "ovnsb-db", "ic_northbound": "ic-nb-db", "ic_southbound": "ic-sb-db"}
ARGUMENTS = {
    **{option: {"type": "list", "elements": "str"} for option in FLAGS},
    "ca_certs": {"type": "list", "elements": "str", "default": []},
    "force": {"type": "bool", "default": False},
    "state": {"type": "str", "choices": ["present", "absent"], "default": "present"},
    "timeout": {"type": "int", "default": 60},
}
RULES = {"required_if": [("state", "present", list(FLAGS))]}
SERVICE = Service("ovn-ic", "OVN interconnection daemon", RUN / "ovn-ic.pid")
IDENTITY, TRUSTED = Path("/etc/ovn/pki/central/current"), FOLDER / "ca.pem"


def run_interconnect_daemon(params: dict[str, Any], check_mode: bool) -> dict[str, Any]:
    """Run the interconnect_daemon module and return its result."""
    host = Host(check_mode, params["timeout"])
    with locked(FOLDER):
        if params["state"] == "absent":
            SERVICE.remove(host)
        else:
            _start(host, params)
    return host.result()


def _start(host: Host, params: dict[str, Any]) -> None:
    if SERVICE.is_unmanaged() and not params["force"]:
        reject_unmanaged([SERVICE.unit])
    command = ["ovn-ic", *(f"--{flag}={_endpoints(option, params[option])}" for option, flag in FLAGS.items())]
    if tls := any("ssl:" in word for word in command):
        # ovn-ic has one certificate and one CA file for all four databases.
        host.write(TRUSTED, "".join(certificates(read(IDENTITY / AUTHORITY), *params["ca_certs"])))
        command += [f"--private-key={IDENTITY / KEY}", f"--certificate={IDENTITY / CERTIFICATE}", f"--ca-cert={TRUSTED}"]
    SERVICE.start(host, command, IDENTITY / KEY if tls else SERVICE.unit, TRUSTED)
    deadline = time.monotonic() + host.timeout
    while not (host.check_mode or ask(RUN / f"ovn-ic.{read(SERVICE.pidfile).strip()}.ctl", host.timeout, "status")):
        if time.monotonic() > deadline:
            raise NotReached(f"ovn-ic was configured, but did not start within {host.timeout} s. See: journalctl -u ovn-ic")
        time.sleep(0.1)


def _endpoints(option: str, texts: list[str]) -> str:
    text = ",".join(map(str, parse_endpoints(texts, option)))
    if not re.fullmatch(r"[\w.,:/\[\]-]+", text):
        raise InvalidInput(
            [Fault(option, f"{text!r} contains characters that systemd would interpret. Use a plain address or socket path.")]
        )
    return text
