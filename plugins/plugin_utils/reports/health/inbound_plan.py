# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Decide which connections to forwards and load balancers are tested."""

from __future__ import annotations

import random
from collections.abc import Collection, Iterator, Mapping
from ipaddress import ip_address, ip_interface
from typing import Any

from ansible_collections.overlay.ovn.plugins.module_utils.health.packets import CLIENTS
from ansible_collections.overlay.ovn.plugins.module_utils.network.base.names import Names

from ..status import disabled_nics
from .site import Result, Site

# The limit for each gateway.
MAX_CONNECTIONS = 200
Row = dict[str, Any]


def samples(site: Site) -> Iterator[tuple[str, Result]]:
    """Yield the network and one port of each forward and load balancer that listens on an uplink."""
    for name, network in site.networks.items() if site.diagnostics else ():
        for each in site.diagnostics.get("listen_samples", {}).get(network["base_name"], ()):
            if not _is_inside(network, each["target"]):
                yield name, each


def connections(site: Site, skip: Collection[str]) -> dict[tuple[str, int], Row]:
    """Return the options `inbound` and `localnet` of the router probe for each network and IP version."""
    disabled = disabled_nics(site.info)
    enabled = {
        (nic["network"], address)
        for nic in site.info.get("nics", ())
        if (nic["network"], nic["instance"], nic["name"]) not in disabled
        for address in nic["addresses"]
    }
    offline = _offline_backends(site)
    by_gateway: dict[str, list[tuple[str, Result]]] = {}
    for name, each in samples(site):
        network, is_l3only = (
            site.networks[name],
            site.stored["networks"].get(name, {}).get(f"ipv{ip_address(each['target']).version}_l3only"),
        )
        online = [address for address, port in each["backends"] if (name, each["protocol"], address, port) not in offline]
        if each["checked"]:  # OVN neither monitors nor uses a backend without an enabled NIC
            online = [address for address in online if (name, address) in enabled]
        # The router has no route to other targets while their NIC is disabled.
        is_routed = all((name, address) in enabled or not is_l3only and _is_inside(network, address) for address in online)
        if name not in skip and online and is_routed:
            by_gateway.setdefault(network["active_chassis"], []).append((name, each))
    found: dict[tuple[str, int], Row] = {}
    for candidates in by_gateway.values():
        for name, each in random.sample(candidates, min(len(candidates), MAX_CONNECTIONS)):
            localnet = site.diagnostics["localnets"].get(Names(site.networks[name]["base_name"]).external_router_port, "")
            options = found.setdefault((name, ip_address(each["target"]).version), {"inbound": [], "localnet": localnet})
            options["inbound"].append(each)
    return found


def deliveries(site: Site, nics: Mapping[tuple[str, str], Result]) -> Iterator[tuple[Result, Row]]:
    """Yield a target of each planned connection, and the service test of its last leg. `nics` has those that can be tested, by address."""
    offline = _offline_backends(site)
    for probe in site.probes:
        path, name = probe.get("path", {}), probe["network"]
        for each in path.get("inbound", ()):
            backends = [one for one in each["backends"] if (name, one[0]) in nics and (name, each["protocol"], *one) not in offline]
            for address, port in random.sample(backends, min(1, len(backends))):
                test = {"service": "inbound", "target": address, "protocol": each["protocol"], "port": port}
                listener = {key: each[key] for key in ("target", "protocol", "port")}
                yield nics[name, address], {**test, "mac": path["mac"], "router": path["internal"], "listener": listener}


def expectation(listener: Result) -> Row:
    """Return the reachability test for a connection."""
    client = CLIENTS[ip_address(listener["target"]).version]
    return {"from": [client], "to": [listener["target"]], "protocol": listener["protocol"], "port": listener["port"]}


def _offline_backends(site: Site) -> set[tuple[str, str, str, int]]:
    """Return the backends that are not known to be online, including the drained ones."""
    networks = {nic["lsp"]: nic["network"] for nic in site.info.get("nics", ())}
    addresses = {(nic["network"], address) for nic in site.info.get("nics", ()) if nic.get("drained") for address in nic["addresses"]}
    backends = [(name, each["protocol"], *one) for name, each in samples(site) if each["checked"] for one in each["backends"]]
    drained: set[tuple] = {each for each in backends if (each[0], each[2]) in addresses}
    return drained | {
        (networks.get(each["logical_port"], ""), each.get("protocol") or "tcp", each["ip"], each["port"])
        for each in site.info.get("health", ())
        if each["status"] != "online"
    }


def _is_inside(network: Result, address: str) -> bool:
    subnet = network[f"ipv{ip_address(address).version}_address"]
    return bool(subnet) and ip_address(address) in ip_interface(subnet).network
