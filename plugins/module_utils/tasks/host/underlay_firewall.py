# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The _underlay_firewall module."""

from __future__ import annotations

import os
import socket
from pathlib import Path
from typing import Any

from ...arguments import STATE
from ...errors import Refused, first_few
from ...host.bridge.firewall.underlay import Policy, install_steps, removal_steps
from ...host.bridge.interfaces import host_addresses, managed_bridges, read_interfaces
from ...host.links.actions import Step
from ...host.links.executor import carry_out
from ...host.links.files import read_text
from ...host.links.links import HostError
from ...system.commands import find_program

ARGUMENTS = {
    **{name: {"type": "list", "elements": "str", "default": []} for name in ("hosts", "clients", "ports", "bridges")},
    "keep_hosts": {"type": "bool", "default": False},
    "optional": {"type": "bool", "default": False},
    "best_effort": {"type": "bool", "default": False},
    **STATE,
}
TURN_OFF = "To do without the underlay firewall, set ovn_underlay_firewall: false."


def run_underlay_firewall(params: dict[str, Any], check_mode: bool) -> dict[str, Any]:
    """Return the module's result."""
    if params["state"] == "absent":
        return _apply(removal_steps(), "remove the underlay firewall", check_mode)
    if os.geteuid():
        raise Refused("the underlay firewall needs root privileges. Run the playbook with --become.")
    interfaces, managed = read_interfaces() if find_program("ip") else [], managed_bridges()
    state = {"addresses": host_addresses(interfaces, managed), "forwards": bool(managed) or _forwards()}
    if params["optional"] and not find_program("nft"):
        warning = (
            f"On {socket.gethostname()}, masqueraded traffic can reach the tunnel and database ports of OVN, because the program nft is "
            f"missing. Install the package nftables. {TURN_OFF}"
        )
        return {**state, "changed": False, "warnings": [warning] if state["forwards"] else []}
    stored = Policy.load()
    hosts = sorted({*params["hosts"], *(stored.hosts if stored and params["keep_hosts"] else ())})
    policy = Policy(hosts, *(sorted(set(params[name])) for name in ("clients", "ports", "bridges")))
    try:
        return {**state, "hosts": hosts, **_apply(install_steps(policy, interfaces), _describe(stored, policy), check_mode)}
    except Refused as exc:
        if stored or not params["best_effort"]:
            raise
        return {**state, "changed": False, "warnings": [f"{socket.gethostname()} {exc.reason}"]}


def _forwards() -> bool:
    """Return whether the host routes packets. IPv4 forwarding can be enabled for single interfaces."""
    files = [Path("/proc/sys/net/ipv6/conf/all/forwarding"), *Path("/proc/sys/net/ipv4/conf").glob("*/forwarding")]
    return any(read_text(str(file)).strip() not in ("", "0") for file in files)


def _describe(stored: Policy | None, policy: Policy) -> str:
    if not stored:
        return "install the underlay firewall"
    before, after = ({*each.hosts, *each.clients, *each.ports, *each.bridges} for each in (stored, policy))
    details = "; ".join(
        f"{verb} {first_few(sorted(items))}" for verb, items in (("add", after - before), ("remove", before - after)) if items
    )
    return f"update the underlay firewall ({details})" if details else "reload the underlay firewall"


def _apply(steps: list[Step], change: str, check_mode: bool) -> dict[str, Any]:
    if not check_mode:
        try:
            carry_out(steps)
        except HostError as exc:
            raise Refused(f"cannot {change}: {exc} The rules need the kernel modules nft_ct and nft_fib_inet. {TURN_OFF}", "") from exc
    return {"changed": bool(steps), "changes": [change] if steps else [], "diff": [step.diff() for step in steps]}
