# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The _uplink_failover module: install, inspect and remove the two services."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import closing, suppress
from pathlib import Path
from typing import Any

from ...arguments import CONNECTION, OPEN_VSWITCH_CONNECTION, SOUTHBOUND, TLS
from ...connect import Connection
from ...errors import Fault, InvalidInput, OvnError
from ...finding import ERROR, Finding
from ...ovsdb.endpoint import parse_endpoints
from ...ovsdb.watch import require_library
from ...services import installer
from ...services.program import build_program, interpreter
from ...system.commands import command_output
from ...system.host_changes import Host
from ...system.interpreter import PRIVATE_LIBRARIES
from ...system.units import systemctl_command
from . import central, monitor
from .daemon import Watch
from .damping import HOLD_TIMES
from .linux_bridges import LinuxBridges

ARGUMENTS = {
    **CONNECTION,
    **OPEN_VSWITCH_CONNECTION,
    "sb_connection": SOUTHBOUND["sb_connection"],
    "gateway": {"type": "bool"},
    "central": {"type": "bool"},
    "hold_time": {"type": "int", "default": 30},
    "upstream_routers": {"type": "dict"},
    "optional": {"type": "bool", "default": False},
}
# In seconds. A short request timeout lets the services leave a dead server quickly.
REQUEST_TIMEOUT, SYSTEMD_TIMEOUT = 10, 120
LIBRARY_PROBE = f"import sys; sys.path.insert(1, '{PRIVATE_LIBRARIES}'); import ovs, ovsdbapp; print('found')"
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
UNIT = """\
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
{options}

[Install]
WantedBy=multi-user.target
"""
# By module option: the job, its description, its function, and the settings that it reads.
SERVICES = {
    "gateway": ("uplink-monitor", "Report OVN uplinks without carrier", monitor.serve, ["ovs_connection", "hold_time", "routed"]),
    "central": ("uplink-failover", "Demote OVN gateways whose uplink has failed", central.serve, ["nb_connection", "sb_connection", *TLS]),
}


def run_uplink_failover(params: dict[str, Any], check_mode: bool) -> dict[str, Any]:
    """Run the module and return its result."""
    _validate(params)
    optional = params["optional"]
    if not (check_mode or optional) and any(params[option] for option in SERVICES):
        require_library()
    host = Host(check_mode, SYSTEMD_TIMEOUT)
    routed = sorted(name for name, addresses in (params["upstream_routers"] or {}).items() if any(map(_is_assigned, addresses)))
    values = {**params, "routed": routed}
    findings: list[Finding] = []
    missing = []
    for option, (name, description, serve, keys) in SERVICES.items():
        job = installer.PythonService(name, description, host)
        if params[option]:
            if optional and not (job.service.exists() or job.program.exists()):
                missing.append(job.service.name)
                if not _has_libraries():
                    continue
            else:
                findings += _findings(host, job.service)
            settings = {"timeout": REQUEST_TIMEOUT, **{key: values[key] for key in keys}}
            installer.install(host, [job.service.name], job.files(build_program(serve, MAIN), settings, UNIT))
        elif params[option] is not None:
            installer.remove(host, [job.service], job.program, job.settings)
    uplinks = _watched(Connection.of(params), routed) if params["gateway"] else {}
    host.warnings += [
        f"The uplink {name} does not fail over when it loses its carrier, because its parent hides the physical interface. "
        "Use an interface, a bond, a VLAN or a Linux bridge with such ports as the parent, or carry the tunnels on the same cable."
        for name, interfaces in uplinks.items()
        if host.diff and not (interfaces or optional or name in routed)
    ]
    reports = [each._asdict() for each in findings]
    return {**host.result(), "uplinks": uplinks, "missing": missing, "findings": reports, "warnings": host.warnings}


def _is_assigned(address: str) -> bool:
    """Return whether an interface has the address. Binding a socket would succeed for any address with ip_nonlocal_bind."""
    return bool(command_output("ip", "-oneline", "address", "show", "to", address))


def _has_libraries() -> bool:
    """Return whether a service can import its libraries. Unlike this module, it ignores PYTHONPATH and the user's packages."""
    return bool(command_output(interpreter(), "-I", "-c", LIBRARY_PROBE))


def _findings(host: Host, unit: Path) -> Iterator[Finding]:
    """Yield a finding if the service is stopped or cannot use its database."""
    if not installer.is_running(host, unit):
        yield Finding("failover-service", f"{unit.name} is not enabled and running", "Run the overlay.ovn.site playbook.", ERROR)
    elif error := host.run(*systemctl_command("show", "--value", "--property=StatusText", unit.name)).strip():
        remedy = "Check the database, then run the overlay.ovn.site playbook."
        yield Finding("failover-service", f"{unit.name} does not work: {error}", remedy, ERROR)


def _validate(params: dict[str, Any]) -> None:
    if params["hold_time"] not in HOLD_TIMES:
        raise InvalidInput([Fault("hold_time", f"{params['hold_time']} is out of range. Use {HOLD_TIMES[0]} to {HOLD_TIMES[-1]} seconds.")])
    for option in ("ovs_connection", "nb_connection", "sb_connection"):
        parse_endpoints(params[option], option)


def _watched(connection: Connection, routed: list[str]) -> dict[str, list[str]]:
    """Return the names of the watched interfaces by uplink, or nothing on a host whose Open vSwitch is not running."""
    with suppress(OvnError):
        require_library()
        with connection.open_vswitch() as session, closing(Watch(session, monitor.COLUMNS)) as watch, closing(LinuxBridges()) as linux:
            watched = monitor.watched_interfaces(watch, linux, routed)
            return {uplink: sorted(interfaces) for uplink, interfaces in sorted(watched.items())}
    return {}
