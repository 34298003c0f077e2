# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""What networks get of the hosts of an inventory: gateways, room for tunnels, and the way back to what was. Pure."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from pathlib import PurePath

from .hosts import facts_of, tunnel_addresses


def network_entries(networks: Iterable[dict], wired: Mapping[str, list[str]], underlay: Mapping) -> list[dict]:
    """The networks as the module networks takes them. C(wired) and C(underlay) come of wired_gateways() and tunnel_underlay()."""
    return [{"chassis": wired.get(each.get("network", "none"), []), **underlay, **each} for each in networks]


def tunnel_underlay(hostvars: Mapping[str, Mapping], hosts: Iterable[str]) -> dict:
    """The smallest MTU of all interfaces that carry a tunnel's address, and an address where there are some of IPv6, whose headers are
    larger: so a host that gets another address changes no network. Empty unless the facts of all hosts are known: then the networks keep to
    what was found last."""
    found = {}
    for host in hosts:
        variables = hostvars[host]
        mtus = {each: _mtu(facts_of(variables), each) for each in tunnel_addresses(host, variables)}
        if not mtus or 0 in mtus.values():
            return {}
        found.update(mtus)
    sixes = sorted(address for address in found if ":" in address)
    return {"encap_mtu": min(found.values()), **({"encap_ip": sixes[0]} if sixes else {})} if found else {}


def _mtu(facts: Mapping, address: str) -> int:
    """That of the interface with this address; 0 where none is known."""
    for name in facts.get("interfaces", []):
        link = facts.get(name.replace("-", "_"), {})
        carried = [link.get("ipv4", {}), *link.get("ipv4_secondaries", []), *link.get("ipv6", [])]
        if name != "lo" and address in [each.get("address") for each in carried]:
            return int(link.get("mtu", 0))
    return 0


def change_keeper(hostvars: Mapping[str, Mapping], hosts: Iterable[str], asked: str) -> str | None:
    """The host that keeps a change which is to be taken back: the one that is named, else (C(last)) the last of all. None where no host has
    it."""
    kept = {PurePath(file["path"]).stem: host for host in hosts for file in (hostvars[host].get("__network_kept") or {}).get("files", [])}
    return kept.get(max(kept, default="") if asked == "last" else PurePath(asked).stem)
