# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The _uplink_failover module: install, inspect and remove the two services."""

from __future__ import annotations

import json
from collections.abc import Callable, Iterator
from contextlib import closing, suppress
from typing import Any

from ...arguments import CONNECTION, OPEN_VSWITCH_CONNECTION, SOUTHBOUND, TLS
from ...connect import Connection
from ...errors import Fault, InvalidInput, OvnError
from ...finding import ERROR, Finding
from ...ovsdb.endpoint import parse_endpoints
from ...ovsdb.watch import require_library
from ...services.host_changes import Host
from ...system.files import remove_empty_directories, write_file
from ...system.interpreter import PRIVATE_LIBRARIES
from ...system.units import UNITS, UnitState, systemctl_command
from ..timers.program import build_program
from ..timers.timer import HEADER, PROGRAMS, interpreter
from . import central, monitor
from .daemon import Watch
from .damping import HOLD_TIMES

ARGUMENTS = {
    **CONNECTION,
    **OPEN_VSWITCH_CONNECTION,
    "sb_connection": SOUTHBOUND["sb_connection"],
    "gateway": {"type": "bool"},
    "central": {"type": "bool"},
    "hold_time": {"type": "int", "default": 30},
}
# In seconds. A short request timeout lets the services leave a dead server quickly.
REQUEST_TIMEOUT, SYSTEMD_TIMEOUT = 10, 120
MAIN = f"""\
import json
import sys

sys.path.insert(1, "{PRIVATE_LIBRARIES}")

from {{package}}.errors import OvnError
from {{package}}.features.uplink_failover.daemon import will_resume
from {{module}} import serve, withdraw

with open(sys.argv[1], encoding="utf-8") as file:
    settings = json.load(file)
try:
    if sys.argv[2] == "serve":
        serve(settings)
    elif not will_resume(sys.argv[3]):
        withdraw(settings)
except OvnError as error:
    sys.exit(str(error))
"""
UNIT = (
    HEADER
    + """\
[Unit]
Description={description}
After=ovsdb-server.service
StartLimitIntervalSec=0

[Service]
Type=notify
ExecStart="{python}" -I {program} {settings} serve
ExecStopPost=-"{python}" -I {program} {settings} withdraw %n
Restart=always
RestartSec=1
WatchdogSec=60
WatchdogSignal=SIGKILL
TimeoutStopSec=45
SyslogIdentifier={name}
NoNewPrivileges=yes

[Install]
WantedBy=multi-user.target
"""
)


class Service:
    """The unit overlay-ovn-JOB.service with its program and settings. `options` are the module options that the program reads."""

    def __init__(self, job: str, description: str, serve: Callable[[dict[str, Any]], None], options: tuple[str, ...]) -> None:
        self.name, self.description, self.serve, self.options = f"overlay-ovn-{job}", description, serve, options
        self.unit, self.program, self.settings = UNITS / f"{self.name}.service", PROGRAMS / f"{job}.pyz", PROGRAMS / f"{job}.json"

    def findings(self, host: Host) -> Iterator[Finding]:
        """Yield a finding if the service is stopped or cannot use its database."""
        if not self._is_running(host):
            yield Finding("failover-service", f"{self.unit.name} is not enabled and running", "Run the overlay.ovn.site playbook.", ERROR)
        elif error := host.run(*systemctl_command("show", "--value", "--property=StatusText", self.unit.name)).strip():
            yield Finding(
                "failover-service",
                f"{self.unit.name} does not work: {error}",
                "Check the database, then run the overlay.ovn.site playbook.",
                ERROR,
            )

    def install(self, host: Host, params: dict[str, Any]) -> None:
        """Write the files, and restart the service if one of them has changed."""
        earlier = len(host.diff)
        settings = {"timeout": REQUEST_TIMEOUT, **{name: params[name] for name in self.options}}
        host.write(self.settings, json.dumps(settings, indent=2, sort_keys=True) + "\n")
        program = build_program(self.serve, MAIN)
        if not (self.program.exists() and self.program.read_bytes() == program) and host.announce(f"Write {self.program}."):
            write_file(self.program, program, 0o644)
        host.write(self.unit, UNIT.format(**vars(self), python=interpreter()))
        if (host.diff[earlier:] or not self._is_running(host)) and host.announce(f"Enable and start {self.unit.name}."):
            host.systemd.enable(self.unit.name)
            host.systemd.restart(self.unit.name)

    def remove(self, host: Host) -> None:
        """Stop the service, which withdraws its changes, and delete its files."""
        files = [file for file in (self.unit, self.program, self.settings) if file.exists()]
        if files and host.announce(f"Stop {self.unit.name} and delete {', '.join(map(str, files))}."):
            host.systemd.remove(self.unit)
            for file in files:
                file.unlink(missing_ok=True)
            remove_empty_directories(PROGRAMS)

    def _is_running(self, host: Host) -> bool:
        state = host.systemd.state(self.unit.name) if self.unit.exists() else UnitState()
        return state.active and state.enabled


SERVICES = {
    "gateway": Service("uplink-monitor", "Report OVN uplinks without carrier", monitor.serve, ("ovs_connection", "hold_time")),
    "central": Service(
        "uplink-failover", "Demote OVN gateways whose uplink has failed", central.serve, ("nb_connection", "sb_connection", *TLS)
    ),
}


def run_uplink_failover(params: dict[str, Any], check_mode: bool) -> dict[str, Any]:
    """Run the module and return its result."""
    _validate(params)
    if not check_mode and any(params[option] for option in SERVICES):
        require_library()
    host = Host(check_mode, SYSTEMD_TIMEOUT)
    findings: list[Finding] = []
    for option, service in SERVICES.items():
        if params[option]:
            findings += service.findings(host)
            service.install(host, params)
        elif params[option] is not None:
            service.remove(host)
    uplinks = _watched(Connection.of(params)) if params["gateway"] else {}
    warnings = [
        f"The uplink {name} does not fail over when it loses its carrier, because its parent hides the physical interface. "
        "Use an interface, a bond or a VLAN as the parent, or carry the tunnels on the same cable."
        for name, interfaces in uplinks.items()
        if host.diff and not interfaces
    ]
    return {**host.result(), "uplinks": uplinks, "findings": [each._asdict() for each in findings], "warnings": warnings}


def _validate(params: dict[str, Any]) -> None:
    if params["hold_time"] not in HOLD_TIMES:
        raise InvalidInput([Fault("hold_time", f"{params['hold_time']} is out of range. Use {HOLD_TIMES[0]} to {HOLD_TIMES[-1]} seconds.")])
    for option in ("ovs_connection", "nb_connection", "sb_connection"):
        parse_endpoints(params[option], option)


def _watched(connection: Connection) -> dict[str, list[str]]:
    """Return the names of the watched interfaces by uplink, or nothing on a host whose Open vSwitch is not running."""
    with suppress(OvnError):
        require_library()
        with connection.open_vswitch() as session, closing(Watch(session, monitor.COLUMNS)) as watch:
            return {
                uplink: sorted(each.name for each in interfaces) for uplink, interfaces in sorted(monitor.watched_interfaces(watch).items())
            }
    return {}
