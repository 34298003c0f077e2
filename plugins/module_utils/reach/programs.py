# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Find and run OVN and Open vSwitch programs, and build their connection options."""

from __future__ import annotations

import shutil
import subprocess
from pathlib import Path

from ..errors import Refused
from ..ovsdb.endpoint import Endpoint, Tls

# The Debian package that provides each program.
PACKAGES = {"ovn-trace": "ovn-common", "ovn-northd": "ovn-central", "ovsdb-server": "openvswitch-common", "ovsdb-client": "openvswitch-common"}
PATIENCE = 120


def program(name: str) -> str:
    """Return the path of a program. Raises Refused with the package to install."""
    # Daemons are installed in sbin, which may not be in the user's PATH.
    found = shutil.which(name) or shutil.which(name, path="/usr/sbin:/sbin")
    if not found:
        raise Refused(f"{name} is not installed on this host. Run the task on a central host, or install the package {PACKAGES[name]}.")
    return found


def run(command: list[str], output: Path | None = None) -> str:
    """Run a command and return its output, or write the output to a file. Raises Refused on failure."""
    with open(output or "/dev/null", "wb") as file:
        done = subprocess.run(command, stdout=file if output else subprocess.PIPE, stderr=subprocess.PIPE, timeout=PATIENCE, check=False)
    if done.returncode:
        said = " ".join(done.stderr.decode(errors="replace").split())
        raise Refused(f"{Path(command[0]).name} failed: {said[:300]}.")
    return (done.stdout or b"").decode(errors="replace")


class Sweeper:
    """Runs a cleanup command if this process exits or is killed before C(dismiss())."""

    def __init__(self, *command: str):
        self._process = subprocess.Popen(["/bin/sh", "-c", 'read -r _; exec "$@"', "sh", *command], stdin=subprocess.PIPE,
                                         stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL, start_new_session=True)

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
