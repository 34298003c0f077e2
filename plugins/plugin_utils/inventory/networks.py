# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Derive network settings from the inventory: gateway chassis, underlay MTU, DNS defaults and the location of rollback data."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping, Sequence
from pathlib import PurePath

from ...module_utils.host.containers.records import RUNTIMES
from ...module_utils.inventory.hosts import facts_of
from ...module_utils.network.base.dns_names import extra_labels
from .addresses import tunnel_addresses


def network_entries(
    networks: Iterable[dict], wired: Mapping[str, list[str]], underlay: Mapping, rejected: Collection[str] = ()
) -> list[dict]:
    """Return the input of the networks module. `wired` and `underlay` come from attached_gateways() and tunnel_underlay().

    The `rejected` chassis join no network, even one that lists them.
    """
    entries = [{"chassis": wired.get(each.get("network", "none"), []), **underlay, **each} for each in networks]
    for entry in entries:
        # An empty list would allow chassis_absent to remove the last gateway.
        if rejected and entry["chassis"] and (admitted := [name for name in entry.pop("chassis") if str(name) not in rejected]):
            entry["chassis"] = admitted
    return entries


def with_dns_defaults(
    networks: Sequence[dict], instances: Iterable[dict], listeners: Iterable[dict], peerings: Iterable[dict]
) -> list[dict]:
    """Return the networks, with the DNS records that musl needs where Docker or Podman containers resolve names without IPv6."""
    used = {
        nic["network"]
        for each in instances
        for nic in each["nics"]
        if nic.get("type") in RUNTIMES and nic.get("state", each.get("state")) != "absent"
    }
    sources = {each["name"] for each in networks if each.get("ipv6_address") == "none"} | _with_ipv4_only_names(listeners)
    clients = set(sources)
    for peering in peerings:
        pair = {peering["network"], peering["target_network"]}
        if peering.get("state") != "absent" and pair & sources:
            clients |= pair
    mapped = used & clients
    return [{"dns_ipv4_mapped": True, **each} if each["name"] in mapped and not each.get("provider") else each for each in networks]


def _with_ipv4_only_names(listeners: Iterable[dict]) -> set[str]:
    """Return the networks in which an item of dns_names has no IPv6 listen address."""
    ipv4: set[tuple[str, str]] = set()
    ipv6: set[tuple[str, str]] = set()
    for listener in listeners:
        if listener.get("state") != "absent":
            names = ipv6 if ":" in listener["listen_address"] else ipv4
            names.update((listener["network"], label) for label in extra_labels(listener))
    return {network for network, _label in ipv4 - ipv6}


def tunnel_underlay(hostvars: Mapping[str, Mapping], hosts: Iterable[str]) -> dict:
    """Return the smallest MTU of the tunnel interfaces as encap_mtu, and an IPv6 tunnel address, if there is one, as encap_ip.

    Only IPv6 needs encap_ip, for its larger header, so changing a host's IPv4 address changes no network. The result is empty unless all
    hosts have facts; networks then keep their stored values.
    """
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
    """Return the MTU of the interface that has an address, or 0 if it is unknown."""
    for name in facts.get("interfaces", []):
        link = facts.get(name.replace("-", "_"), {})
        carried = [link.get("ipv4", {}), *link.get("ipv4_secondaries", []), *link.get("ipv6", [])]
        if name != "lo" and address in [each.get("address") for each in carried]:
            return int(link.get("mtu", 0))
    return 0


def rollback_host(hostvars: Mapping[str, Mapping], hosts: Iterable[str], asked: str) -> str | None:
    """Return the host that stores the rollback data of the change `asked` (a name, or last), or None."""
    histories = {
        host: sorted((PurePath(file["path"]).stem for file in (hostvars[host].get("__network_kept") or {}).get("files", [])), reverse=True)
        for host in hosts
    }
    # Of several hosts with the same record, the first one with the most recent history wins.
    kept = {name: host for host in sorted(histories, key=histories.__getitem__, reverse=True)[::-1] for name in histories[host]}
    return kept.get(max(kept, default="") if asked == "last" else PurePath(asked).stem)
