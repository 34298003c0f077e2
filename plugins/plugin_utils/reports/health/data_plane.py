# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Health checks of tunnels, address ranges and reachability."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator

from ansible_collections.overlay.ovn.plugins.module_utils.errors import first_few
from ansible_collections.overlay.ovn.plugins.module_utils.finding import WARNING, Finding
from ansible_collections.overlay.ovn.plugins.module_utils.host.ovs import underlay

from ..status import failed_ping_expectations
from .site import Result, Site, not_evaluated, reason

# An address range is reported when no more than this share of it is free.
LOW_SHARE = 0.1


def tunnels(site: Site) -> Iterator[Finding]:
    """Yield one finding for the host with the most broken tunnels, and so on until all are covered."""
    broken = broken_tunnels(site)
    for host in sorted({host for pair in broken for host in pair}):
        for address, interface in site.health.get(host, {}).get("switch", {}).get("unbridged", {}).items():
            yield Finding("tunnel-bridge", f"host {host}: {underlay.PROBLEM.format(address=address, interface=interface)}", host=host)
    while broken:
        counts = Counter(host for pair in broken for host in pair)
        host = max(sorted(counts), key=lambda name: (_is_suspect(site, name), counts[name], len(silent_peers(site, name))))
        causes = {peer: broken.pop(pair) for pair in list(broken) if host in pair for peer in pair - {host}}
        cause, remedy = _tunnel_diagnosis(site, host) or (min(causes.values()), "")
        yield Finding(
            "tunnel-down",
            f"host {host} has no working tunnel to {first_few(sorted(causes))}: {cause}",
            remedy,
            host=host,
            related=tuple(causes) if len(causes) == 1 else (),
        )
    for host, result in site.results("frames").items():
        if not result.get("running"):
            yield not_evaluated("tunnel-down", "the tunnels without BFD", reason(result), host)


def broken_tunnels(site: Site) -> dict[frozenset[str], str]:
    """Return the symptom for each pair of hosts in service whose tunnel does not work."""
    broken = {}
    for host, switch in site.subsets("switch").items():
        symptoms = dict.fromkeys(silent_peers(site, host), "test frames do not arrive")
        symptoms.update(
            (each["chassis"], each["error"] or "BFD is down")
            for each in switch["tunnels"]
            if each["error"] or each["bfd"] not in (None, "up")
        )
        broken.update(
            {frozenset((host, site.in_service[peer])): text for peer, text in symptoms.items() if site.in_service.get(peer, host) != host}
        )
    return broken


def silent_peers(site: Site, host: str) -> dict[str, Result]:
    return {peer: each for peer, each in site.observed.get(host, {}).get("frames", {}).get("tunnels", {}).items() if not each["receiving"]}


def _is_suspect(site: Site, host: str) -> bool:
    switch = site.health.get(host, {}).get("switch")
    return not switch or bool(switch["foreign_addresses"] or switch.get("unbridged"))


def _tunnel_diagnosis(site: Site, host: str) -> tuple[str, str] | None:
    """Return the cause of a host's broken tunnels and the remedy, if they are known."""
    if filtered := [each for each in silent_peers(site, host).values() if each["answers_ping"]]:
        firewall = " ".join(dict.fromkeys(line for each in filtered for line in each["firewall"]))
        return (
            "pings arrive, but tunnel packets do not",
            firewall or f"Allow {', '.join(filtered[0]['ports'])} to {host} in all firewalls between the hosts.",
        )
    return None


def tunnel_mtu(site: Site) -> Iterator[Finding]:
    """Yield the paths that drop the full-size packets of a network that both ends use, and the paths that could not be measured."""
    networks = _networks_by_chassis(site)
    mtus = {each["name"]: each["mtu"] for each in site.info.get("networks", ())}
    narrow: dict[tuple[str, int, str], list[str]] = {}
    unmeasured: dict[str, list[str]] = {}
    for host, paths in site.subsets("paths").items():
        own = site.system_ids[host]
        shared = {peer: networks[peer] & networks.get(own, set()) for peer in site.tunnel_sample.get(own, networks) if peer != own}
        measured = [path for path in paths if path["answers"]]
        for peer in {peer for peer, names in shared.items() if names} - {path["chassis"] for path in measured}:
            unmeasured.setdefault(peer, []).append(host)
        for path in measured:
            if failed := [(mtus[name], name) for name in shared.get(path["chassis"], ()) if mtus.get(name) in path["failed_mtus"]]:
                narrow.setdefault((path["chassis"], min(failed)[0] + path["overhead"], min(failed)[1]), []).append(host)
    for (peer, size, network), hosts in sorted(narrow.items(), key=lambda item: (-len(item[1]), item[0])):
        yield Finding(
            "tunnel-mtu",
            f"packets of {size} bytes from {first_few(hosts)} do not reach chassis {peer}, but network {network} needs this size "
            f"for its MTU of {mtus[network]}",
            host=site.in_service[peer],
            related=tuple(hosts) if len(hosts) == 1 else (),
        )
    # Many underlays filter ICMP on purpose, so this does not fail the playbook.
    for peer, hosts in sorted(unmeasured.items()):
        yield Finding(
            "tunnel-mtu",
            f"cannot check the path MTU from {first_few(hosts)} to chassis {peer}: it has no tunnel or does not answer pings",
            "If the chassis is running, allow ICMP echo requests between the tunnel addresses.",
            WARNING,
            site.in_service[peer],
            tuple(hosts) if len(hosts) == 1 else (),
        )


def _networks_by_chassis(site: Site) -> dict[str, set[str]]:
    """Return the tunneled networks for which each chassis in service has a NIC or is a gateway."""
    uses = [(nic["chassis"], nic["network"]) for nic in site.info.get("nics", ())]
    uses += [(gateway["name"], network["name"]) for network in site.info.get("networks", ()) for gateway in network["chassis"]]
    networks: dict[str, set[str]] = {name: set() for name in site.in_service}
    for chassis, network in uses:
        if chassis in networks and "provider" not in site.networks.get(network, {}):
            networks[chassis].add(network)
    return networks


def address_ranges(site: Site) -> Iterator[Finding]:
    """Yield the pools that are almost exhausted. The routes of an uplink are not a pool: a network may use a whole route."""
    pools: dict[str, tuple[int, int]] = {}
    for each in site.info.get("address_ranges", ()):
        if each["size"] and not each["option"].endswith("_routes"):
            pool = f"{each['option']} of {each['type']} {each['name']}"
            free, size = pools.get(pool, (0, 0))
            pools[pool] = free + each["free"], size + each["size"]
    for pool, (free, size) in pools.items():
        if free <= LOW_SHARE * size:
            yield Finding("address-range", f"{pool} has {free} of {size} addresses free")


def reachability(site: Site) -> Iterator[Finding]:
    """Yield the unmet expectations, and the traces that could not be run."""
    reached, traces = site.shared.get("reached", {}), site.shared.get("ping_traces", {})
    if "msg" in reached:
        yield (
            Finding("expectation-unmet", reached["msg"])
            if "expectations" in reached
            else not_evaluated("expectation-unmet", "ovn_expectations", reason(reached))
        )
    required = [each for each in site.pings if not each.get("optional")]
    only_optional_failed = failed_ping_expectations(site.pings) and not failed_ping_expectations(required)
    if traces and "expectations" not in traces and not only_optional_failed:
        yield not_evaluated("ping-failed", "whether an ACL or a router policy blocks the pings that got no reply", reason(traces))
