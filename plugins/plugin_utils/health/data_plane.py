# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Health checks of tunnels, address ranges and reachability."""

from __future__ import annotations

from collections.abc import Iterator

from ansible_collections.overlay.ovn.plugins.module_utils.errors import first_few
from ansible_collections.overlay.ovn.plugins.module_utils.finding import WARNING, Finding

from .site import Site, not_evaluated, reason

# An address range is reported when no more than this share of it is free.
LOW_SHARE = 0.1


def tunnels(site: Site) -> Iterator[Finding]:
    """Yield one finding per peer and cause, so that a dead host is not reported by every other host separately."""
    broken: dict[tuple[str, str], list[str]] = {}
    for host, switch in site.subsets("switch").items():
        for each in switch["tunnels"]:
            if each["chassis"] in site.in_service and (each["error"] or each["bfd"] not in (None, "up")):
                broken.setdefault((each["chassis"], each["error"] or "BFD is down"), []).append(host)
    for (peer, cause), hosts in sorted(broken.items()):
        yield Finding("tunnel-down", f"the tunnel from {first_few(hosts)} to chassis {peer} does not work: {cause}", host=site.in_service[peer])


def tunnel_mtu(site: Site) -> Iterator[Finding]:
    """Yield the paths that drop the full-size packets of a network that both ends use, and the paths that could not be measured."""
    networks = _networks_by_chassis(site)
    mtus = {each["name"]: each["mtu"] for each in site.info.get("networks", ())}
    narrow: dict[tuple[str, int, str], list[str]] = {}
    unmeasured: dict[str, list[str]] = {}
    for host, paths in site.subsets("paths").items():
        own = site.system_ids[host]
        shared = {peer: names & networks.get(own, set()) for peer, names in networks.items() if peer != own}
        measured = [path for path in paths if path["answers"]]
        for peer in {peer for peer, names in shared.items() if names} - {path["chassis"] for path in measured}:
            unmeasured.setdefault(peer, []).append(host)
        for path in measured:
            if failed := [(mtus[name], name) for name in shared.get(path["chassis"], ()) if mtus.get(name) in path["failed_mtus"]]:
                narrow.setdefault((path["chassis"], min(failed)[0] + path["overhead"], min(failed)[1]), []).append(host)
    for (peer, size, network), hosts in sorted(narrow.items()):
        yield Finding("tunnel-mtu", f"packets of {size} bytes from {first_few(hosts)} do not reach chassis {peer}, but network {network} needs this size "
                                    f"for its MTU of {mtus[network]}", host=site.in_service[peer])
    # Many underlays filter ICMP on purpose, so this does not fail the playbook.
    for peer, hosts in sorted(unmeasured.items()):
        yield Finding("tunnel-mtu", f"cannot check the path MTU from {first_few(hosts)} to chassis {peer}: it has no tunnel or does not answer pings",
                      "If the chassis is running, allow ICMP echo requests between the tunnel addresses.", WARNING, site.in_service[peer])


def _networks_by_chassis(site: Site) -> dict[str, set[str]]:
    """Return the networks for which each chassis in service has a NIC or is a gateway."""
    uses = [(nic["chassis"], nic["network"]) for nic in site.info.get("nics", ())]
    uses += [(gateway["name"], network["name"]) for network in site.info.get("networks", ()) for gateway in network["chassis"]]
    networks: dict[str, set[str]] = {name: set() for name in site.in_service}
    for chassis, network in uses:
        if chassis in networks:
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
    reached, traces = site.shared("reached"), site.shared("ping_traces")
    if "msg" in reached:
        yield Finding("expectation-unmet", reached["msg"]) if "expectations" in reached else not_evaluated(
            "expectation-unmet", "ovn_expectations", reason(reached))
    if traces and "expectations" not in traces:
        yield not_evaluated("ping-failed", "whether an ACL or a router policy blocks the pings that got no reply", reason(traces))
