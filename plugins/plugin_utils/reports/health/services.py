# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Evaluate the DHCP requests, DNS queries and full-size packets that the hosts sent for their NICs."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Any

from ansible_collections.overlay.ovn.plugins.module_utils.errors import first_few
from ansible_collections.overlay.ovn.plugins.module_utils.finding import Finding
from ansible_collections.overlay.ovn.plugins.plugin_utils.reports.status import network_locations, nic_locations, table

from . import rules
from .pings import egress_location, size_location
from .service_plan import MAX_NETWORKS, resolvers
from .site import Result, Site

SERVICES = {"dhcp": "DHCP", "name": "instance name", "resolver": "resolver", "size": "full-size packets"}
# NOERROR and NXDOMAIN show that a resolver has looked the name up.
RESOLVED, RCODES = (0, 3), {None: "no reply", 2: "SERVFAIL", 5: "REFUSED"}
MAX_TRACES = 200
Row = dict[str, Any]


class Services:
    """The tests of a site with their results."""

    def __init__(self, site: Site) -> None:
        self._site = site
        nics = {nic["lsp"]: nic for nic in site.info.get("nics", ())} if site.subsets("services") else {}
        self._owners = {(nic["network"], address): nic for nic in nics.values() for address in nic["addresses"]}
        self._by_place: dict[tuple[str, str], list[Row]] = {}
        for host, results in site.subsets("services").items():
            for planned, found in zip(site.observed[host]["tests"]["services"], results):
                if found is not None:
                    nic = nics[planned["port"]]
                    self._by_place[nic["network"], host] = [{**test, **result, "nic": nic} for test, result in zip(planned["tests"], found)]
        self._tests = [each for tests in self._by_place.values() for each in tests]
        self._silent = [each for each in self._tests if each["service"] == "resolver" and not each["works"]]
        self._find_rules()

    def expectations(self) -> list[Row]:
        """Return the reachability tests that show whether a rule keeps the queries from a silent resolver."""
        return [
            {
                "from": [nic_locations(each["nic"])[0]],
                "to": [nic_locations(owner)[0] if (owner := self._owner(each)) else each["target"]],
                "protocol": "udp",
                "port": 53,
            }
            for each in self._silent[:MAX_TRACES]
        ]

    def lines(self) -> list[str]:
        by_network: dict[str, list[list[Row]]] = {}
        for (network, _host), tests in sorted(self._by_place.items()):
            by_network.setdefault(network, []).append(tests)
        rows = [
            (
                network,
                str(len(hosts)),
                *(_cell([each for tests in hosts for each in tests if each["service"] == service]) for service in SERVICES),
            )
            for network, hosts in by_network.items()
        ]
        return table("Services, tested for one NIC per network and host", ("network", "hosts", *SERVICES.values()), rows) if rows else []

    def not_checked(self) -> Iterator[str]:
        site = self._site
        places = {
            (nic["network"], site.in_service[nic["chassis"]]) for nic in site.info.get("nics", ()) if nic["chassis"] in site.in_service
        }
        reasons: dict[tuple[str, str], dict[str, None]] = {}
        for network, host in sorted(places - self._by_place.keys()) if site.diagnostics else ():
            is_sampled = len(site.health.get(host, {}).get("services", ())) == MAX_NETWORKS
            why = (
                f"each run tests a random sample of {MAX_NETWORKS} networks per host"
                if is_sampled
                else "turned off, or no NIC can be tested"
            )
            reasons.setdefault(("services", why), {})[f"{network} on {host}"] = None
        for (network, host), tests in self._by_place.items():
            omitted = [
                (SERVICES[each["service"]], each.get("excuse") or f"{each['target']} answers no pings from the NIC")
                for each in tests
                if each["works"] is None
            ]
            for key in (*omitted, *(("resolver", f"the path to {each} is not known") for each in self._untested_resolvers(tests))):
                reasons.setdefault(key, {})[f"{network} on {host}"] = None
        yield from (f"{subject} of {first_few(labels)}: {why}" for (subject, why), labels in reasons.items())

    def findings(self) -> Iterator[Finding]:
        for (network, host), tests in self._by_place.items():
            for test in tests:
                if finding := self._problem(test, tests, f"{test['nic']['instance']} ({network} on {host})"):
                    if rule := test.get("rule"):
                        yield rules.blocking(self._site, rule)
                    yield finding._replace(related=(rules.location(rule),) if rule else self._locations(test))

    def _problem(self, test: Result, siblings: Sequence[Result], client: str) -> Finding | None:
        service, target = test["service"], test["target"]
        if service == "resolver" and test["works"] and test["rcode"] not in RESOLVED:
            return Finding(
                "resolver-unconfirmed",
                f"the DNS server {target} runs, but resolves no outside name for {client}: {RCODES.get(test['rcode'], 'error reply')}",
                f"{self._resolver_remedy(test)} If it serves only internal names, add resolver-unconfirmed to ovn_status_ignore.",
            )
        if test["works"] is not False:
            return None
        if service == "resolver":
            return self._silent_resolver(test, siblings, client)
        if service == "size":
            return Finding("packet-size", f"{target} answers small pings from {client}, but none of {test['size']} bytes")
        if service == "dhcp":
            return Finding("dhcp-failed", f"DHCPv{6 if ':' in target else 4} does not answer {client}")
        return Finding("name-failed", f"the DNS name {test['name']} does not resolve for {client}")

    def _silent_resolver(self, test: Result, siblings: Sequence[Result], client: str) -> Finding:
        message, remedy = f"the DNS server {test['target']} does not answer {client}", self._resolver_remedy(test)
        if any(each["service"] == "resolver" and each["works"] for each in siblings) or self._untested_resolvers(siblings):
            return Finding("resolver-unconfirmed", f"{message}, so lookups depend on the other servers and can be slow", remedy)
        if test["essential"]:
            return Finding("resolver-down", f"{message}, so outside names do not resolve", remedy)
        return Finding("resolver-unconfirmed", f"{message}, although the network announces it")

    def _resolver_remedy(self, test: Result) -> str:
        if self._is_bridge(test):
            gateway = self._site.aliases.get(self._site.networks[test["nic"]["network"]]["active_chassis"], "the gateway host")
            return (
                f"On {gateway}, check the servers in /etc/resolv.conf, and restart the service overlay-ovn-dnsmasq-* that forwards to them."
            )
        return "Check that server and its route back to the network, or correct dns_nameservers."

    def _untested_resolvers(self, tests: Sequence[Result]) -> list[str]:
        tested = {each["target"] for each in tests if each["service"] == "resolver"}
        return [
            each for test in tests[:1] for each in resolvers(self._site.networks[test["nic"]["network"]], test["nic"]) if each not in tested
        ]

    def _find_rules(self) -> None:
        """Give each lost request the unmanaged `rule` that blocks it, or an `excuse` for a declared one."""
        site = self._site
        for test in self._tests:
            for cookie in test.get("flows", ()):
                if rule := rules.behind_flow(site, test["nic"]["network"], site.diagnostics["acl_flows"].get(cookie)):
                    test.update(
                        {"works": None, "excuse": f"the declared {rules.describe(rule)} applies"} if rule["declared"] else {"rule": rule}
                    )
        for test, trace in zip(self._silent, site.shared.get("resolver_traces", {}).get("expectations", ())):
            for connection in (each for each in trace["connections"] if each["blocked_by_policy"]):
                rule = rules.behind_flow(site, test["nic"]["network"], connection.get("blocking_flow"))
                test.update({"rule": rule} if rule and not rule["declared"] else {"works": None, "excuse": connection["reason"]})
        for test in self._silent[MAX_TRACES:]:
            test.update(works=None, excuse=f"no reply, but only {MAX_TRACES} lost queries are traced")

    def _locations(self, test: Result) -> tuple[str, ...]:
        """Return the subject of a test, and what it depends on."""
        nic, network = test["nic"], self._site.networks[test["nic"]["network"]]
        if test["service"] in ("dhcp", "name"):
            return nic_locations(nic)
        subject = size_location(test["target"]) if test["service"] == "size" else f"resolver {test['target']}"
        if owner := self._owner(test):
            return (subject, *nic_locations(owner), *nic_locations(nic))
        traffic = "DNS" if self._is_bridge(test) else "IPv6" if ":" in test["target"] else "IPv4"
        egress = egress_location(network["active_chassis"], self._site.uplink_of(nic["network"]).get("name", ""), traffic)
        return (subject, *network_locations(network), egress, *nic_locations(nic))

    def _owner(self, test: Result) -> Row | None:
        return self._owners.get((test["nic"]["network"], test["target"]))

    def _is_bridge(self, test: Result) -> bool:
        uplink = self._site.uplink_of(test["nic"]["network"])
        return bool(uplink.get("managed")) and any(
            str(uplink.get(f"ipv{version}_address")).startswith(f"{test['target']}/") for version in (4, 6)
        )


def _cell(tests: Sequence[Result]) -> str:
    results = {each["works"] for each in tests} - {None}
    return "not tested" if not results else "yes" if all(results) else "partly" if any(results) else "no"
