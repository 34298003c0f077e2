# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Evaluate the DHCP requests, DNS queries and full-size packets that the hosts sent for their NICs."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from ipaddress import ip_address
from typing import Any

from ansible_collections.overlay.ovn.plugins.module_utils.errors import first_few
from ansible_collections.overlay.ovn.plugins.module_utils.finding import WARNING, Finding
from ansible_collections.overlay.ovn.plugins.plugin_utils.reports.status import network_locations, nic_locations, table

from . import inbound_plan, rules
from .locations import egress_location, family, ignored_with, outbound_locations, path_location, size_location
from .pings import ONE_NIC
from .routers import DEAD, UNCONFIRMED, Routers
from .service_plan import MAX_NETWORKS, resolvers
from .site import Result, Site

SERVICES = {"dhcp": "DHCP", "name": "instance name", "resolver": "resolver", "size": "full-size packets"}
# NOERROR and NXDOMAIN show that a resolver has looked the name up.
RESOLVED, RCODES = (0, 3), {None: "no reply", 2: "SERVFAIL", 5: "REFUSED"}
MAX_TRACES = 200
DENIED = "a declared rule denies the test packets"
Row = dict[str, Any]


def nic_results(site: Site) -> Iterator[tuple[str, Result, list[Row]]]:
    """Yield the host, the NIC and the tests with their results for each item of the plan. A denied test has an `excuse`."""
    nics = {nic["lsp"]: nic for nic in site.info.get("nics", ())} if site.subsets("services") else {}
    for host, results in site.subsets("services").items():
        denied = site.shared.get("denied_services", {}).get(host, {})
        for index, (planned, found) in enumerate(zip(site.observed[host]["tests"]["services"], results)):
            if found is not None:
                nic = nics[planned["port"]]
                sent = [{**test, **result, "nic": nic} for test, result in zip(planned["tests"], found)]
                yield host, nic, [*sent, *({**each, "works": None, "excuse": DENIED, "nic": nic} for each in denied.get(str(index), ()))]


def expectation(nic: Row, test: Result, owners: Mapping[tuple[str, str], Row]) -> Row:
    """Return the reachability test that shows whether a rule denies a query, a ping or an inbound connection."""
    if test["service"] == "inbound":
        return inbound_plan.expectation(test["listener"])
    owner = owners.get((nic["network"], test["target"]))
    ends = {"from": [nic_locations(nic)[0]], "to": [nic_locations(owner)[0] if owner else test["target"]]}
    return {**ends, "protocol": "udp", "port": 53} if test["service"] == "resolver" else ends


class Services:
    """The tests of a site with their results."""

    def __init__(self, site: Site, routers: Routers | None = None) -> None:
        self._site, routers = site, routers or Routers(site)
        # The network, host and tests of each NIC.
        self._clients = [(nic["network"], host, tests) for host, nic, tests in nic_results(site) if not _of(tests, "inbound")]
        self._owners = {
            (nic["network"], address): nic for nic in site.info.get("nics", ()) if self._clients for address in nic["addresses"]
        }
        self.tests = [each for _network, _host, tests in self._clients for each in tests]
        # The networks and addresses between which a ping was answered.
        self.answering = routers.answered_targets() | {
            (each["nic"]["network"], each["target"]) for each in self.tests if each.get("answered")
        }
        self._silent_paths = routers.silent_paths()
        self._is_online = any(_is_declared(each) and ip_address(each["target"]).is_global for each in self.tests)
        self._lost = [*(each for each in _of(self.tests, "resolver") if each["works"] is False), *filter(self._is_lost_ping, self.tests)]
        self._find_rules()

    def expectations(self) -> list[Row]:
        """Return the reachability tests for the lost queries and pings."""
        return [expectation(each["nic"], each, self._owners) for each in self._lost[:MAX_TRACES]]

    def outcome(self, test: Result) -> bool | None:
        """Return whether a service works, or None if that is not known."""
        if test["service"] == "resolver" and test["works"]:
            return test["rcode"] in RESOLVED
        return False if self._is_lost_ping(test) else test["works"]

    def lines(self) -> list[str]:
        by_network: dict[str, list[Row]] = {}
        for each in self.tests:
            by_network.setdefault(each["nic"]["network"], []).append(each)
        rows = [
            (
                network,
                str(len({each["nic"]["chassis"] for each in tests})),
                *(_cell({self.outcome(each) for each in _of(tests, service)} - {None}) for service in SERVICES),
            )
            for network, tests in sorted(by_network.items())
        ]
        return table("Services, tested for one NIC per network and host", ("network", "hosts", *SERVICES.values()), rows) if rows else []

    def not_checked(self) -> Iterator[str]:
        site = self._site
        places = {
            (nic["network"], site.in_service[nic["chassis"]]) for nic in site.info.get("nics", ()) if nic["chassis"] in site.in_service
        }
        reasons: dict[tuple[str, str], dict[str, None]] = {}
        for network, host in sorted(places - {each[:2] for each in self._clients}) if site.diagnostics else ():
            if "provider" in site.networks.get(network, {}):  # OVN provides no services there
                continue
            is_sampled = len(site.health.get(host, {}).get("services", ())) >= MAX_NETWORKS
            why = (
                f"each run tests a random sample of {MAX_NETWORKS} networks per host"
                if is_sampled
                else "turned off, or no NIC can be tested"
            )
            reasons.setdefault(("services", why), {})[f"{network} on {host}"] = None
        for network, host, tests in self._clients:
            omitted = [
                (SERVICES[each["service"]], each.get("excuse") or f"{each['target']} ignores pings or answers too few")
                for each in tests
                if self.outcome(each) is None
            ]
            for key in (*omitted, *(("resolver", f"the path to {each} is not known") for each in self._untested_resolvers(tests))):
                reasons.setdefault(key, {})[f"{network} on {host}"] = None
        yield from (f"{subject} of {first_few(labels)}: {why}" for (subject, why), labels in reasons.items())

    def findings(self) -> Iterator[Finding]:
        for network, host, tests in self._clients:
            for test in tests:
                if finding := self._problem(test, tests, f"{test['nic']['instance']} ({network} on {host})"):
                    rule = test.get("rule")
                    if self._may_be_intended(test):
                        cause = f". The unmanaged {rules.describe(rule)} applies" if rule else ""
                        finding = finding._replace(message=finding.message + cause, severity=WARNING)
                    elif rule:
                        yield rules.blocking(self._site, rule)
                    if test.get("untraced"):
                        finding = finding._replace(message=f"{finding.message}. An ACL may apply", severity=WARNING)
                    yield finding._replace(related=(rules.location(rule),) if rule else (*self._locations(test), *finding.related))

    def _may_be_intended(self, test: Result) -> bool:
        """Return whether a hand-made rule or a machine outside OVN may restrict an instance on purpose."""
        if _is_declared(test) or self._is_expected(test):
            return False
        if test.get("rule"):
            return bool(test.get("optional")) or self._is_lost_ping(test)
        return bool(test.get("optional")) and test["service"] in ("resolver", "size")

    def _is_expected(self, test: Result) -> bool:
        """Return whether an expectation lists a test's ping. A target that answers nobody may ignore all pings."""
        is_answering = (test["nic"]["network"], test["target"]) in self.answering
        return test["service"] == "size" and is_answering and self._site.expects_ping(test["nic"], test["target"])

    def _is_lost_ping(self, test: Result) -> bool:
        """A gateway that answers TCP but nobody's pings only ignores them. A router may be unable to resolve a stopped instance."""
        if test.get("answered") is not False or test.get("excuse") or test["anycast"] or test["nic"]["lsp"] in self._site.stopped:
            return False
        network, target = test["nic"]["network"], test["target"]
        return test["essential"] or (network, target) in self.answering or (network, family(target)) in self._silent_paths

    def _lost_ping(self, test: Result, siblings: Sequence[Result], client: str) -> Finding | None:
        """Evaluate a lost ping together with everything else that the NIC sent through the uplink in that address family.

        The loss is an error only if the target is declared, or if it explains why the declared DNS servers fail.
        """
        network, target = test["nic"]["network"], test["target"]
        outbound = self._outbound_tests(siblings, family(target))
        has_replies = any(each["works"] or each.get("answered") for each in outbound)
        is_isolated_case = (network, target) in self.answering
        is_required = test["essential"] or (not has_replies and self._is_expected(test))
        message = f"{client} gets no ping reply from {target}"
        remedy = f"Check the routes and firewalls between the network and {target}, in both directions."
        if is_isolated_case:
            message += ", although other pings from its network do"
            remedy = ONE_NIC
        if not has_replies and self._is_cut_off(test, outbound):
            return self._dead_uplink(test, siblings, client, remedy, is_required)
        if test["essential"] or is_isolated_case:
            return Finding("ping-failed", message, remedy, "" if is_required else WARNING)
        if has_replies or self._silent_paths[network, family(target)]:
            return None
        return Finding(UNCONFIRMED, f"{message}. The gateway ignores pings, or the network has no outside access")

    def _outbound_tests(self, tests: Sequence[Result], address_family: str) -> list[Result]:
        """Return the queries and pings of one address family that leave through the uplink."""
        return [each for each in _of(tests, "resolver", "size") if family(each["target"]) == address_family and not self._owner(each)]

    def _is_cut_off(self, test: Result, outbound: Sequence[Result]) -> bool:
        """Return whether lost DNS queries confirm that a NIC without any reply has no outside access."""
        silent = _lost_queries(outbound)
        if not silent:
            return False
        is_isolated_case = (test["nic"]["network"], test["target"]) in self.answering
        return (is_isolated_case or any(each["essential"] for each in silent)) and self._is_attached(test["nic"])

    def _dead_uplink(self, test: Result, siblings: Sequence[Result], client: str, remedy: str, is_required: bool) -> Finding | None:
        """Return the finding for a NIC that is cut off, unless the ping to a declared target has the same one."""
        target = test["target"]
        outbound = self._outbound_tests(siblings, family(target))
        if not test["essential"] and any(_is_declared(each) and self._is_lost_ping(each) for each in outbound):
            return None
        breaks_dns = any(self._silent_resolver(each, siblings, client).id == "resolver-down" for each in _lost_queries(outbound))
        is_isolated_case = (test["nic"]["network"], target) in self.answering
        return Finding(
            DEAD,
            f"{client} gets no {family(target)} reply of any kind through its uplink, neither to pings nor to DNS queries",
            remedy,
            "" if is_required or breaks_dns else WARNING,
            related=() if is_isolated_case and is_required else (ignored_with("resolver-down"),),
        )

    def _is_attached(self, nic: Result) -> bool:
        """Return whether a NIC has one working interface in the site. Otherwise, a check of its port names the cause."""
        states = [
            each for each in self._site.subsets("forwarding").values() if any(link["exists"] for link in each["ports"].get(nic["lsp"], ()))
        ]
        return len(states) == 1 and nic["lsp"] not in states[0]["nics_down"]

    def _failed_lookup(self, test: Result, siblings: Sequence[Result], client: str) -> Finding:
        """A declared server may serve only internal names. A managed bridge must resolve all if the site is declared to be online."""
        message = (
            f"the DNS server {test['target']} runs, but resolves no outside name for {client}: {RCODES.get(test['rcode'], 'error reply')}"
        )
        if not any(each.get("rcode") in RESOLVED for each in siblings) and not self._untested_resolvers(siblings):
            message += ". The instance cannot reach the outside by name"
            if self._is_bridge(test) and self._is_online:
                return Finding("resolver-down", message, self._resolver_remedy(test), related=(ignored_with("resolver-unconfirmed"),))
        remedy = f"{self._resolver_remedy(test)} If it serves only internal names, add resolver-unconfirmed to ovn_status_ignore."
        return Finding("resolver-unconfirmed", message, remedy)

    def _problem(self, test: Result, siblings: Sequence[Result], client: str) -> Finding | None:
        service, target = test["service"], test["target"]
        if service == "resolver" and test["works"] and test["rcode"] not in RESOLVED:
            return self._failed_lookup(test, siblings, client)
        if self._is_lost_ping(test):
            return self._lost_ping(test, siblings, client)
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
        for test in self.tests:
            for cookie in test.get("flows", ()):
                if rule := rules.behind_flow(site, test["nic"]["network"], site.diagnostics["acl_flows"].get(cookie)):
                    test.update({"works": None, "excuse": DENIED} if rule["declared"] else {"rule": rule})
        for test, trace in zip(self._lost, site.shared.get("resolver_traces", {}).get("expectations", ())):
            for connection in (each for each in trace["connections"] if each["blocked_by_policy"]):
                rule = rules.behind_flow(site, test["nic"]["network"], connection.get("blocking_flow"))
                test.update({"rule": rule} if rule and not rule["declared"] else {"works": None, "excuse": DENIED})
        untraced = self._lost[MAX_TRACES:]
        if site.shared.get("resolver_traces", {}).get("failed"):
            untraced += _of(self._lost, "size")
        filtered = rules.filtered_networks(site) if untraced else set()
        for test in untraced:
            test["untraced"] = test["nic"]["network"] in filtered

    def _locations(self, test: Result) -> tuple[str, ...]:
        """Return the subject of a test, and what it depends on."""
        nic, network = test["nic"], self._site.networks[test["nic"]["network"]]
        if test["service"] in ("dhcp", "name"):
            return nic_locations(nic)
        outbound = outbound_locations(self._site, nic["network"], test["target"])
        if self._is_lost_ping(test):
            return (*outbound, *nic_locations(nic))
        subject = size_location(test["target"]) if test["service"] == "size" else f"resolver {test['target']}"
        if owner := self._owner(test):
            return (subject, *nic_locations(owner), *nic_locations(nic))
        if not self._is_bridge(test):
            return (subject, *outbound, *nic_locations(nic))
        egress = egress_location(network["active_chassis"], self._site.uplink_of(nic["network"])["name"], "DNS")
        paths = [path_location(nic["network"], each) for each in ("IPv4", family(test["target"]))]
        return (subject, *network_locations(network), egress, *paths, *nic_locations(nic))

    def _owner(self, test: Result) -> Row | None:
        return self._owners.get((test["nic"]["network"], test["target"]))

    def _is_bridge(self, test: Result) -> bool:
        uplink = self._site.uplink_of(test["nic"]["network"])
        return bool(uplink.get("managed")) and any(
            str(uplink.get(f"ipv{version}_address")).startswith(f"{test['target']}/") for version in (4, 6)
        )


def _is_declared(test: Result) -> bool:
    """Return whether a test pings an address in ovn_status_outside."""
    return test["service"] == "size" and bool(test.get("essential"))


def _lost_queries(tests: Sequence[Result]) -> list[Result]:
    return [each for each in _of(tests, "resolver") if each["works"] is False]


def _of(tests: Sequence[Result], *services: str) -> list[Any]:
    return [each for each in tests if each["service"] in services]


def _cell(results: set[bool | None]) -> str:
    return "not tested" if not results else "yes" if all(results) else "partly" if any(results) else "no"
