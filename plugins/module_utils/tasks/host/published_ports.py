# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The published_ports module: the host's side of the forwards that listen on its own addresses."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from ...errors import InvalidInput
from ...host.bridge.firewall.drops import published_port_warnings
from ...host.bridge.firewall.published import Publication, port_changes, port_conflicts, publication_steps
from ...host.links.executor import carry_out
from ...network.base import forms
from ...network.base.ports import read_listen
from ...network.base.reading import Reading
from ...network.state.managed_bridge import NAME
from ...reconcile.summary import summary

PORT = {
    "protocol": {"type": "str", "choices": ["tcp", "udp"], "required": True},
    "listen_port": {"type": "list", "elements": "str", "required": True},
}
FORWARD = {
    "listen_address": {"type": "str", "required": True},
    "bridge": {"type": "str"},
    "router_address": {"type": "str"},
    "ports": {"type": "list", "elements": "dict", "required": True, "options": PORT},
}
ARGUMENTS = {
    "forwards": {"type": "list", "elements": "dict", "required": True, "options": FORWARD},
    "timeout": {"type": "int", "default": 60},
}


def run_published_ports(params: dict[str, Any], check_mode: bool) -> dict[str, Any]:
    """Return the module's result. Raises InvalidInput before any change."""
    reading = Reading(params)
    publications = [each for forward in reading.each("forwards") for each in _read(forward, check_mode)]
    errors, conflicts = port_conflicts(publications, params["timeout"])
    if reading.faults or errors:
        raise InvalidInput(reading.faults or errors)
    result = {"published": [str(each) for each in publications], "conflicts": conflicts, "changes": port_changes(publications)}
    if not all(each.router for each in publications):
        return {**result, "changed": True, "firewalls": [], "blocking_firewalls": [], "warnings": conflicts}
    steps, firewalls = publication_steps(publications), published_port_warnings(publications)
    if not check_mode:
        carry_out(steps)
    return {
        **result,
        "changed": bool(steps),
        "plan": summary(step.item() for step in steps),
        "diff": [step.diff() for step in steps],
        "firewalls": firewalls,
        "blocking_firewalls": published_port_warnings(publications, only_certain=True) if firewalls else [],
        "warnings": conflicts + firewalls,
    }


def _read(forward: Reading, check_mode: bool) -> Iterator[Publication]:
    address, bridge, router = (
        forward.checked("listen_address", forms.address, forward.get("listen_address")),
        forward.get("bridge", ""),
        None,
    )
    if address is None:
        return
    if forward.get("router_address") or not check_mode:
        router = forward.checked("router_address", forms.address, forward.get("router_address", ""), address.version)
        if not NAME.fullmatch(bridge):
            forward.fault(
                "bridge", f"{bridge!r} is not a valid name for a managed bridge. Set it to the bridge that leads to router_address."
            )
    ports: dict[str, set[int]] = {}
    for port in forward.each("ports"):
        ports.setdefault(port.get("protocol"), set()).update(read_listen(port))
    for protocol, numbers in sorted(ports.items()):
        yield Publication(forward.path, address, protocol, frozenset(numbers), bridge, router)
