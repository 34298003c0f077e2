# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The external_ports module: attach host interfaces and tunnels to logical switch ports."""

from __future__ import annotations

import os
from importlib.util import find_spec
from typing import Any

from ...arguments import OPEN_VSWITCH, merge
from ...errors import Fault, InvalidInput
from ...host.external.bare_host import validate_ports
from ...host.external.devices import local_ports
from ...host.external.plan import plan_ports
from ...host.external.spec import read_ports, require_distinct
from ...host.links.links import Links
from ...host.ovs.apply import apply_host, host_database, require_interface
from ...host.ovs.bridges import bridges, external_ids
from ...model.rows import Want

TEXT, NUMBER, REQUIRED = {"type": "str"}, {"type": "int"}, {"type": "str", "required": True}
INTERFACE = {"iface_id": REQUIRED, "label": TEXT, "name": REQUIRED, "parent": TEXT, "vlan": NUMBER}
TUNNEL = {
    "iface_id": REQUIRED,
    "protocol": {**REQUIRED, "choices": ["gre", "vxlan"]},
    "remote": {"type": "list", "elements": "str"},
    "if_local": {"type": "bool", "default": False},
    **dict.fromkeys(("label", "local", "group", "interface"), TEXT),
    **dict.fromkeys(("id", "port", "ttl", "mtu"), NUMBER),
}
ARGUMENTS = merge(
    {
        "interfaces": {"type": "list", "elements": "dict", "options": INTERFACE, "required": True},
        "tunnels": {"type": "list", "elements": "dict", "options": TUNNEL, "required": True},
    },
    OPEN_VSWITCH,
)


def run_external_ports(params: dict[str, Any], check_mode: bool) -> dict[str, Any]:
    """Return the module's result: the changes, and the interface of each logical port."""
    ports = read_ports(params)
    if check_mode and not _is_installed(params["ovs_connection"]):
        ports = validate_ports(ports)
        return {"changed": bool(ports), "attached": {port.iface_id: None for port in ports}}
    with host_database(params) as session, Links() as links:
        ports = list(local_ports(links, ports))
        require_distinct(ports)
        bridge = external_ids(session).get("ovn-bridge", "br-int")
        plan = plan_ports(session, links, ports, bridge, params["owner"])
        if ports and bridge not in bridges(session):
            if check_mode:
                return {"changed": True, "attached": plan.interfaces}
            raise InvalidInput(
                [Fault("", f"the integration bridge {bridge} does not exist. Configure the host with the chassis role first.")]
            )
        result = apply_host(
            session, params, check_mode, lambda _database: Want(plan.rows), before=plan.before, after=plan.after, reopened=plan.reopened
        )
        for name in () if check_mode else plan.interfaces.values():
            require_interface(session, name)
    return {**result, "attached": plan.interfaces}


def _is_installed(endpoints: list[str]) -> bool:
    """Return whether the host has the Python libraries and, if the database is local, its socket."""
    has_socket = any(not each.startswith("unix:") or os.path.exists(each.removeprefix("unix:")) for each in endpoints)
    return has_socket and all(find_spec(library) for library in ("pyroute2", "ovsdbapp"))
