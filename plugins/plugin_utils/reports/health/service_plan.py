# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Decide for which NICs the hosts test DHCP, DNS, full-size packets and inbound connections."""

from __future__ import annotations

import random
import re
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import asdict
from ipaddress import ip_address, ip_interface
from itertools import islice
from typing import Any

from ansible_collections.overlay.ovn.plugins.module_utils.health.service_probe import NicTests
from ansible_collections.overlay.ovn.plugins.plugin_utils.reports.status import MOST_PINGS, disabled_nics, status_pings

from . import inbound_plan
from .forwarding import outbound_size
from .router_plan import ip_addresses
from .site import Result, Site

MAX_NETWORKS, MAX_OUTSIDE = 20, 2
# A NIC with these options represents its network less well than others.
SPECIAL = ("ipv4_gateway", "ipv6_gateway", "security_acls", "security_promiscuous", "mtu", "limits_egress", "limits_ingress", "limits_max")
EXTERNAL = ("ipv4_address_external", "ipv6_address_external")
DNS_NAME = re.compile(r"(?=.{1,253}$)[\w-]{1,63}(\.[\w-]{1,63})*", re.ASCII)
Row = dict[str, Any]


def plan_services(site: Site, skip: Collection[str] = (), outside: Sequence[str] = ()) -> dict[str, list[Row]]:
    """Return the option `services` of health_info for each host: one NIC of each network, or of a random sample of the networks.

    Further items have `optional` tests for the NICs with an outside address of their own, and test the targets of forwards and load
    balancers.
    """
    ports, disabled = site.diagnostics.get("nic_ports", {}), disabled_nics(site.info)
    candidates: dict[str, dict[str, list[Result]]] = {}
    for nic in site.info.get("nics", ()):
        if "provider" in site.networks.get(nic["network"], {}):  # the physical network has the services
            continue
        is_wanted = (
            nic["instance"] not in skip and nic["network"] not in skip and (nic["network"], nic["instance"], nic["name"]) not in disabled
        )
        is_settled = nic["up"] and nic["chassis"] in site.in_service and "migration" not in nic and len(nic.get("bindings", ())) < 2
        if is_wanted and is_settled and nic["lsp"] in ports and nic["addresses"] and not site.nic_options(nic).get("nested"):
            candidates.setdefault(site.in_service[nic["chassis"]], {}).setdefault(nic["network"], []).append(nic)
    owners = {(nic["network"], address): nic for nic in site.info.get("nics", ()) for address in nic["addresses"]}
    # No resolver has cached a new name, and all hosts ask for the same one.
    label = f"overlay-ovn-{random.getrandbits(32):08x}"
    plan: dict[str, list[Row]] = {}

    def add(nic: Result, tests: list[Row]) -> None:
        item = NicTests(nic["lsp"], ports[nic["lsp"]], nic["hwaddr"], nic["addresses"], tests)
        plan.setdefault(site.in_service[nic["chassis"]], []).append(asdict(item))

    testable: dict[tuple[str, str], Result] = {}
    for host, networks in candidates.items():
        for name in sorted(random.sample(list(networks), min(len(networks), MAX_NETWORKS))):
            nic = min(
                networks[name],
                key=lambda each: (-len(each["addresses"]), [bool(site.nic_options(each).get(option)) for option in (*SPECIAL, *EXTERNAL)]),
            )
            add(nic, list(Client(site, nic, owners).tests(label, outside)))
        local, sampled = [nic for nics in networks.values() for nic in nics], {each["port"] for each in plan[host]}
        exposed = [nic for nic in local if nic["lsp"] not in sampled and any(map(site.nic_options(nic).get, EXTERNAL))]
        for nic in random.sample(exposed, min(len(exposed), MAX_NETWORKS)):
            add(nic, [{**each, "optional": True} for each in Client(site, nic, owners).tests(label, outside)])
        testable.update({(nic["network"], address): nic for nic in local for address in nic["addresses"]})
    for nic, test in inbound_plan.deliveries(site, testable):
        add(nic, [test])
    return plan


def declared_nics(instances: Sequence[Row]) -> dict[tuple[str, str, str], tuple[Row, Row]]:
    """Return each NIC of the inventory with its instance, by network, instance name and NIC name.

    Several items can have the same name. If they also list the same NIC, an absent one describes where it was.
    """
    pairs = [(instance, nic) for instance in instances for nic in instance.get("nics") or ()]
    pairs.sort(key=lambda pair: pair[1].get("state", pair[0].get("state")) != "absent")
    return {(nic["network"], instance["name"], nic.get("name", "eth0")): (instance, nic) for instance, nic in pairs}


def plan_pings(site: Site, instances: Sequence[Row], skip: Collection[str], outside: Sequence[str]) -> dict[str, list[Row]]:
    """Return the pings of each host's namespaces. Those to the uplink's gateway are `optional`, because it may ignore all pings."""
    nics = [nic for nic in site.info.get("nics", ()) if nic["instance"] not in skip and nic["network"] not in skip]
    pings = with_sizes(site, status_pings({**site.info, "nics": nics}, instances, outside))
    probed = {each["network"] for each in site.probes if "path" in each}
    declared, disabled = declared_nics(instances), disabled_nics(site.info)
    optional: dict[str, list[Row]] = {}
    for nic in nics:
        key = nic["network"], nic["instance"], nic["name"]
        if nic["network"] in probed and key in declared and key not in disabled:
            instance, _options = declared[key]
            gateways = [each["target"] for each in Client(site, nic, {}).pings(()) if not (each["target"] in outside or each["anycast"])]
            for host, planned in status_pings({"nics": [nic]}, [instance], gateways).items():
                optional.setdefault(host, []).extend(
                    {**each, "to": "the uplink's gateway", "size": None, "optional": True} for each in planned
                )
    for host, planned in optional.items():
        pings.setdefault(host, []).extend(planned if len(planned) <= MOST_PINGS else random.sample(planned, MOST_PINGS))
    return pings


def with_sizes(site: Site, pings: Mapping[str, Sequence[Result]]) -> dict[str, list[Row]]:
    """Return the pings of each host, each with the `size` of the largest packet that must pass."""
    nics = {f"port {nic['lsp']}": nic for nic in site.info.get("nics", ())}

    def size(ping: Result) -> int:
        source, target = nics[ping["expectation"]["from"][0]], nics.get(ping["expectation"]["to"][0])
        return (
            min(site.nic_mtu(source), site.nic_mtu(target))
            if target
            else outbound_size(site.nic_mtu(source), site.uplink_of(source["network"]))
        )

    return {host: [{**each, "size": size(each)} for each in planned] for host, planned in pings.items()}


def resolvers(network: Result, nic: Result) -> list[str]:
    """Return the DNS servers that a NIC can use, except for its router, which knows only the names of instances."""
    routers = {ip_interface(each).ip for version in (4, 6) if (each := network[f"ipv{version}_address"])}
    versions = {ip_address(each).version for each in nic["addresses"]}
    return [
        each
        for each in dict.fromkeys(network["services"]["dns_nameservers"])
        if ip_address(each).version in versions and ip_address(each) not in routers
    ]


class Client:
    """The services that the configuration promises to a NIC. `owners` has the NIC of each network and address."""

    def __init__(self, site: Site, nic: Result, owners: Mapping[tuple[str, str], Result]) -> None:
        self._site, self._nic, self._owners = site, nic, owners
        self._network, self._uplink = site.networks[nic["network"]], site.uplink_of(nic["network"])
        self._options = site.stored["networks"][nic["network"]]
        routers = [ip_interface(each) for version in (4, 6) if (each := self._network[f"ipv{version}_address"])]
        self._routers = {
            router.version: router for router in routers if any(ip_address(each) in router.network for each in nic["addresses"])
        }

    def tests(self, label: str, outside: Sequence[str]) -> Iterator[Row]:
        services, mac = self._network["services"], self._network["hwaddr"]
        routers = {version: {"target": str(each.ip), "mac": mac} for version, each in self._routers.items()}
        yield from ({"service": "dhcp", **routers[version]} for version in routers if version in services["dhcp"])
        servers = [{"target": each, "mac": hop} for each in resolvers(self._network, self._nic) if (hop := self._next_hop(each))]
        name = f"{self._nic['instance']}.{self._site.nic_options(self._nic).get('dns_domain') or services['dns_domain']}".lower()
        if services["dns_domain"] and routers and DNS_NAME.fullmatch(name):
            yield {"service": "name", "name": name, **[*servers, *routers.values()][0]}
        yield from ({"service": "resolver", "name": label, "essential": self._is_essential(each["target"]), **each} for each in servers)
        yield from self.pings(outside)

    def pings(self, outside: Sequence[str]) -> Iterator[Row]:
        """Yield the tests of the uplink's gateway and of the outside addresses. With `anycast`, a reply can go to another site."""
        mac, nic = self._network["hwaddr"], self._site.nic_options(self._nic)
        for version in (each for each in self._routers if self._network[f"uplink_ipv{each}_address"]):
            ip = f"ipv{version}"
            uses_routes = not self._options.get(f"{ip}_nat") or self._options.get(f"{ip}_nat_address") or nic.get(f"{ip}_address_external")
            gateway = self._uplink.get(f"ipv{version}_{'address' if self._uplink.get('type') == 'bridge' else 'gateway'}") or ""
            for target in dict.fromkeys(islice(ip_addresses([gateway.partition("/")[0], *outside], version), 1 + MAX_OUTSIDE)):
                if self._next_hop(target) == mac:
                    yield {
                        "service": "size",
                        "target": target,
                        "mac": mac,
                        "essential": target in ip_addresses(outside, version),
                        "anycast": bool(uses_routes and self._uplink.get(f"{ip}_routes_anycast")),
                        "size": outbound_size(self._site.nic_mtu(self._nic), self._uplink),
                    }

    def _next_hop(self, target: str) -> str:
        """Return the MAC address to which the instance sends packets for a target, or an empty string if that is unknown."""
        address = ip_address(target)
        router = self._routers.get(address.version)
        if not router or address.is_link_local or address.is_loopback or target in self._nic["addresses"]:
            return ""
        if address in router.network and not self._options.get(f"ipv{address.version}_l3only"):
            return str(self._owners.get((self._nic["network"], target), {}).get("hwaddr", ""))
        gateway = self._site.nic_options(self._nic).get(f"ipv{address.version}_gateway") or self._options.get(
            f"ipv{address.version}_dhcp_gateway"
        )
        return "" if gateway and gateway != str(router.ip) else str(self._network["hwaddr"])

    def _is_essential(self, server: str) -> bool:
        """Return whether a resolver must answer. The uplink's gateway is only a default, and an instance can reach a server in other ways."""
        address = ip_address(server)
        is_configured = self._options.get("dns_nameservers") or self._uplink.get("dns_nameservers") or self._uplink.get("managed")
        has_route = self._network[f"uplink_ipv{address.version}_address"] and not (
            self._uplink.get(f"ipv{address.version}_routes_anycast") or self._options.get(f"ipv{address.version}_dhcp_routes")
        )
        return bool(is_configured and (has_route or address in self._routers[address.version].network))
