# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The _host_firewall module."""

from __future__ import annotations

import re
import socket
from collections.abc import Collection, Iterator
from functools import partial
from ipaddress import ip_address
from typing import Any

from ...errors import Fault, InvalidInput, first_few
from ...firewall import firewalld_config, ufw_config
from ...firewall.ports import TUNNEL_PORTS
from ...host.bridge.firewall.drops import ufw_rules
from ...host.bridge.spec import Bridge
from .managed_bridge import read_bridge

ARGUMENTS = {
    "ports": {"type": "dict", "default": {}},
    "uplinks": {"type": "list", "elements": "dict", "default": []},
    "forwards": {"type": "list", "elements": "dict", "default": []},
    "keep": {"type": "list", "elements": "str", "choices": ["databases", "tunnels", "bridges", "unlisted_bridges"], "default": []},
    "keep_sources": {"type": "list", "elements": "str", "default": []},
}


def run_host_firewall(params: dict[str, Any], check_mode: bool) -> dict[str, Any]:
    """Update the collection's rules in the firewalls that the host has."""
    ports = {_address(source): needed for source, needed in params["ports"].items()}
    bridges = [read_bridge(each) for each in params["uplinks"]]
    names = [each.name for each in bridges]
    rules = [
        *(ufw_config.port_rule(source, port) for source, needed in ports.items() for port in needed),
        *(rule for each in bridges for rule in _bridge_rules(each)),
        *(
            f"route allow out on {each['bridge']} to {_address(each['router_address'])}"
            for each in params["forwards"]
            if each.get("bridge") in names and each.get("router_address")
        ),
    ]
    keeps = partial(_keeps, params["keep"], names, params.get("keep_sources", ()))
    ufw, firewalld = ufw_config.update(rules, keeps, check_mode), firewalld_config.update(ports, names, keeps, check_mode)
    return {
        "changed": bool(ufw or firewalld),
        "changes": [*_summarize("ufw", ufw), *_summarize("firewalld", firewalld)],
        "diff": [{"prepared": f"{each}\n"} for each in (*ufw, *firewalld)],
    }


def _summarize(firewall: str, commands: list[str]) -> list[str]:
    """Return one phrase for the added rules and one for the deleted rules, with their source addresses and bridges."""
    subjects: dict[str, set[str]] = {}
    for command in commands:
        verb = "delete" if re.search(r"^ufw (route )?delete |--remove-", command) else "add"
        subjects.setdefault(verb, set()).update(re.findall(r'(?: from | on |source address="|-interface=)([^\s"]+)', command))
    return [f"{verb} {firewall} rules for {first_few(sorted(names))}" for verb, names in sorted(subjects.items()) if names] or commands


def _address(text: str) -> str:
    try:
        return str(ip_address(text if "%" not in text else ""))
    except ValueError:
        raise InvalidInput(
            [Fault("ports", f"{text!r} is not an IP address. Correct ovn_encap_ip or ovn_central_address of that host.")]
        ) from None


def _bridge_rules(bridge: Bridge) -> Iterator[str]:
    for version in bridge.settings.families:
        rules = ufw_rules(bridge, version)
        yield from rules["services"] if bridge.needs_dnsmasq else ()
        yield from rules["outbound"] + rules["inbound"] if version in bridge.routed_versions else ()


def _keeps(kinds: Collection[str], listed: Collection[str], sources: Collection[str], rule: str) -> bool:
    """Return whether a rule of either firewall is of one of the kinds in the option `keep`, or admits `sources` to a database."""
    if device := re.search(r"\b(?:on|interface) (\S+)", rule):
        exists = any(name == device[1] for _index, name in socket.if_nameindex())
        return exists and ("bridges" in kinds or "unlisted_bridges" in kinds and device[1] not in listed)
    tcp = re.search(r'(\d+)"? proto(?: |col=")tcp', rule)
    if not tcp or f"{tcp[1]}/tcp" in TUNNEL_PORTS.values():
        return "tunnels" in kinds
    return "databases" in kinds or any(word in sources for word in re.split('[ "]', rule))
