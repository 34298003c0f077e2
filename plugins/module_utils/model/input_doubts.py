# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Warnings about valid rows that lose traffic or affect more ports than they seem to. See Table.input_doubts."""

from __future__ import annotations

import re
from typing import Any

QUOTED = re.compile(r'"(?:[^"\\]|\\.)*"')
INNERMOST_GROUP = re.compile(r"(!\s*)?\(([^()]*)\)")


def acl_reaches_non_members(acl: dict[str, Any], parent: str) -> tuple[str, str] | None:
    port, side = ("outport", "dst") if acl["direction"] == "to-lport" else ("inport", "src")
    if parent != "Port_Group" or _selects_ports(acl["match"], side):
        return None
    return "match", (
        "this ACL also applies to ports outside its port group, because OVN installs it on every switch that has a member. "
        f"To limit it to the members, delete it and create one with {port} == @GROUP && (MATCH)."
    )


def _selects_ports(match: str, side: str) -> bool:
    """Return whether every alternative of a match names ports, or their addresses on one side (src or dst). A subnet does not count."""
    field = rf"(?:inport|outport|(?:eth|ip4|ip6)\.{side})"
    comparison = re.compile(rf"{field}\s*==|==\s*{field}")

    def selects(flat: str) -> bool:
        return all(any(comparison.search(term) and "/" not in term for term in each.split("&&")) for each in flat.split("||"))

    text, replaced = QUOTED.sub("NAME", match), 1
    while replaced:
        text, replaced = INNERMOST_GROUP.subn(lambda group: "inport == NAME" if not group[1] and selects(group[2]) else "1", text)
    return selects(text)


def physical_port_lacks_addresses(port: dict[str, Any], _parent: str) -> tuple[str, str] | None:
    if port["type"] in ("localnet", "l2gateway") and not port["addresses"]:
        return "addresses", f"OVN sends no unicast packets to a {port['type']} port without addresses. Set addresses: [unknown]."
    return None


def physical_port_keeps_tag(port: dict[str, Any], _parent: str) -> tuple[str, str] | None:
    if port["type"] in ("localnet", "l2gateway") and port["tag_request"] == 0 and port["tag"]:
        return "tag_request", (
            f"before OVN 26.03.2, the value 0 leaves the port on VLAN {port['tag']}. To remove the tag, delete the port and create it again."
        )
    return None


def vlan_setting_is_ignored(port: dict[str, Any], _parent: str) -> tuple[str, str] | None:
    mode, tag = port["vlan_mode"], port["tag"]
    if port["trunks"] and not mode and tag is not None:
        return "trunks", (
            f"Open vSwitch ignores this list, because the tag {tag} makes {port['name']} an access port. "
            "Add unset: [tag], or set vlan_mode: native-untagged."
        )
    if port["trunks"] and mode in ("access", "dot1q-tunnel"):
        return "trunks", f"Open vSwitch ignores this list, because {port['name']} has vlan_mode {mode}. Change the mode, or unset trunks."
    if tag is not None and mode == "trunk":
        return "tag", f"Open vSwitch ignores the tag {tag}, because {port['name']} has vlan_mode trunk. Change the mode, or unset tag."
    return None


def bond_lacks_lacp(port: dict[str, Any], _parent: str) -> tuple[str, str] | None:
    if port["bond_mode"] == "balance-tcp" and port["lacp"] not in ("active", "passive"):
        return "bond_mode", f"{port['name']} carries no traffic, because balance-tcp requires LACP. Set lacp: active, or use balance-slb."
    return None


def mtu_is_misplaced(interface: dict[str, Any], _parent: str) -> tuple[str, str] | None:
    if "mtu_request" in interface["options"]:
        return "mtu_request", f"Open vSwitch ignores this key in the options of {interface['name']}. Use the module option mtu_request."
    return None


def rstp_disables_stp(bridge: dict[str, Any], _parent: str) -> tuple[str, str] | None:
    if bridge["stp_enable"] and bridge["rstp_enable"]:
        return "stp_enable", f"{bridge['name']} also has rstp_enable, but a bridge runs only one of the protocols. Set one option to false."
    return None
