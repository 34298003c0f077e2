# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Find OVN and Open vSwitch programs, and build their connection options."""

from __future__ import annotations

import os
from pathlib import Path

from ..errors import Refused
from ..ovsdb.endpoint import Endpoint, Tls
from ..system.commands import find_program, spawn

# The Debian package that provides each program.
PACKAGES = {
    "ovn-trace": "ovn-common",
    "ovn-northd": "ovn-central",
    "ovsdb-server": "openvswitch-common",
    "ovsdb-client": "openvswitch-common",
    "ovsdb-tool": "openvswitch-common",
    "ovn-nbctl": "ovn-common",
}
PATIENCE = 120


def program(name: str) -> str:
    """Return the path of a program. Raises Refused with the package to install."""
    found = find_program(name)
    if not found:
        raise Refused(f"{name} is not installed on this host. Run the task on a central host, or install the package {PACKAGES[name]}.")
    return found


def schemas() -> list[Path]:
    """Return the northbound and southbound schemas of the installed ovn-northd. Like OVN, this honors OVN_PKGDATADIR."""
    directory = Path(os.environ.get("OVN_PKGDATADIR") or Path(program("ovn-northd")).resolve().parents[1] / "share/ovn")
    files = [directory / f"ovn-{name}.ovsschema" for name in ("nb", "sb")]
    if not all(map(Path.is_file, files)):
        raise Refused(f"OVN's database schemas are not in {directory}. Install the package ovn-central, or set OVN_PKGDATADIR.")
    return files


class Sweeper:
    """Runs a cleanup command if this process exits or is killed before C(dismiss())."""

    def __init__(self, *command: str):
        self._process = spawn("/bin/sh", "-c", 'read -r _; exec "$@"', "sh", *command, detached=True)

    def dismiss(self) -> None:
        with self._process:
            self._process.kill()


def remote(endpoints: list[Endpoint]) -> str:
    """Format endpoints for the --db option."""
    return ",".join(map(str, endpoints))


def credentials(endpoints: list[Endpoint], tls: Tls) -> list[str]:
    """Return the TLS options, if any endpoint needs them."""
    if not any(each.scheme == "ssl" for each in endpoints):
        return []
    files = {"ca-cert": tls.ca_cert, "certificate": tls.certificate, "private-key": tls.private_key or tls.certificate}
    return [f"--{option}={path}" for option, path in files.items() if path]
