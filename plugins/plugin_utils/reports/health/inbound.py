# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Evaluate the test connections to forwards and load balancers."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from ansible_collections.overlay.ovn.plugins.module_utils.errors import first_few
from ansible_collections.overlay.ovn.plugins.module_utils.finding import ERROR, WARNING, Finding
from ansible_collections.overlay.ovn.plugins.module_utils.network.base.names import Names, shared_switch_name

from ...inventory.lists import host_listeners
from ..status import nic_locations, table
from . import inbound_plan, rules
from .locations import family, path_location
from .routers import Routers
from .services import DENIED, MAX_TRACES, nic_results
from .site import Result, Site, reason

BRIDGE, ROUTER, SWITCH = "the uplink's bridge", "the router", "the target's switch"
Row = dict[str, Any]


class Inbound:
    """The legs of all test connections. Each has a `network`, `listener`, `host` and `place`, and whether it `works`."""

    def __init__(self, site: Site, routers: Routers) -> None:
        self._site = site
        self.legs = [*_gateway_legs(routers), *_switch_legs(site)]
        self._lost = [each for each in self.legs if each["works"] is False and each["place"] != BRIDGE]
        traces = site.shared.get("inbound_traces", {})
        filtered = rules.filtered_networks(site) if self._lost else set()
        for leg in self._lost:
            has_acls = leg["place"] == SWITCH and leg["network"] in filtered
            if (has_acls or rules.can_block(site, leg["network"])) and (gap := _trace_gap(site, leg, traces)):
                leg["doubt"] = f"a rule may apply, but {gap}"
        for leg, trace in zip(self._lost, traces.get("expectations", ())):
            for connection in trace["connections"]:
                self._apply_trace(leg, connection)
        for leg in self._lost[MAX_TRACES:]:
            leg["doubt"] = f"an ACL may apply, but only {MAX_TRACES} lost packets are traced"

    def expectations(self) -> list[Row]:
        return [inbound_plan.expectation(each["listener"]) for each in self._lost[:MAX_TRACES]]

    def delivered(self) -> int:
        """Return the number of connections that passed all three legs."""
        places: dict[str, set[str]] = {}
        for leg in (each for each in self.legs if each["works"]):
            places.setdefault(_label(leg["network"], leg["listener"]), set()).add(leg["place"])
        return sum(each == {BRIDGE, ROUTER, SWITCH} for each in places.values())

    def lines(self) -> list[str]:
        results = {True: "passed", False: "lost", None: "denied by a declared rule"}
        rows = [(_label(each["network"], each["listener"]), each["host"], each["place"], results[each["works"]]) for each in self.legs]
        return (
            table("Inbound flows inside OVN", ("listener", "host", "leg", "result"), sorted(rows, key=lambda row: row[0])) if rows else []
        )

    def not_checked(self) -> Iterator[str]:
        def labels(place: str) -> set[str]:
            return {_label(each["network"], each["listener"]) for each in self.legs if each["place"] == place}

        omissions = {
            "connections to {}: turned off, not sampled, or no gateway or target can be tested": {
                _label(*each) for each in inbound_plan.samples(self._site)
            }
            - labels(ROUTER),
            "connections to {} beyond the router: no target NIC can be tested": labels(ROUTER) - labels(SWITCH),
            f"delivery of connections to {{}}: {DENIED}": {
                _label(each["network"], each["listener"]) for each in self.legs if each["works"] is None
            },
            "published ports of {} before the managed bridge: test packets bypass the host's firewall and DNAT rules": {
                each["host"] for each in host_listeners(self._site.info.get("document", {})) if self.legs
            },
        }
        yield from (text.format(first_few(sorted(names))) for text, names in omissions.items() if names)

    def findings(self) -> Iterator[Finding]:
        groups: dict[tuple[str, str, str, str], list[Row]] = {}
        for leg in (each for each in self.legs if each["works"] is False):
            # A hand-made rule can admit only known clients, and the test client is not one of them.
            rule = leg.get("rule")
            doubt = f"the unmanaged {rules.describe(rule)} blocks the test client" if rule else leg.get("doubt", "")
            groups.setdefault((leg["host"], leg["place"], rules.location(rule) if rule else "", doubt), []).append(leg)
        for (host, place, blocker, doubt), legs in groups.items():
            labels = sorted({_label(each["network"], each["listener"]) for each in legs})
            yield Finding(
                "inbound-path",
                f"host {host}: connections from the uplink to {first_few(labels)} do not pass {place}{f': {doubt}' if doubt else ''}",
                _remedy(place, bool(doubt)),
                WARNING if doubt else ERROR,
                host,
                (blocker,) if blocker else tuple(dict.fromkeys(name for each in legs for name in _locations(each))),
            )

    def _apply_trace(self, leg: Row, connection: Result) -> None:
        """A rule counts only on its own leg, so that the ACL of a target cannot excuse a broken gateway."""
        site, flow = self._site, connection.get("blocking_flow")
        rule = rules.behind_flow(site, leg["network"], flow)
        names = Names(site.networks[leg["network"]]["base_name"])
        outer = (names.router, names.external_switch, shared_switch_name(site.uplink_of(leg["network"])["name"]))
        if connection["blocked_by_policy"] and (leg["place"] == SWITCH or rule and rule["parent"] in outer):
            leg.update({"rule": rule} if rule and not rule["declared"] else {"works": None})
        elif leg["place"] == SWITCH and not connection["reached"]:
            leg["doubt"] = connection["reason"]


def _trace_gap(site: Site, leg: Result, traces: Result) -> str:
    """Return why the trace cannot show whether a rule denies the test packet, or an empty string."""
    if traces.get("failed"):
        return f"the trace failed: {reason(traces)}"
    if sum(leg["listener"]["target"] in each for each in site.diagnostics["listen_addresses"].values()) > 1:
        return "the trace can enter another network with the same listen address"
    if leg["place"] != SWITCH:
        return ""
    owners = (site.stored["networks"][leg["network"]], site.nic_options(leg["nic"]))
    assigned = {name for each in owners for name in each.get("security_acls") or ()}
    acls = [each for each in site.info["document"].get("network_acls", ()) if each["name"] in assigned]
    ingress = [rule for each in acls for rule in each.get("ingress") or ()]
    if any(rule.get("source_port") and rule.get("protocol") == leg["protocol"] for rule in ingress):
        return "the trace uses another source port than the test packet"
    return ""


def _gateway_legs(routers: Routers) -> Iterator[Row]:
    for probe in (each for each in routers.probes if "is_onward" not in each):
        for listener, result in zip(probe.get("inbound", ()), probe.get("connections", ())):
            leg = {"network": probe["network"], "listener": listener, "host": probe["host"]}
            yield {**leg, "place": BRIDGE, "works": result["entered"]}
            yield {**leg, "place": ROUTER, "works": list(result["destination"] or ()) in listener["backends"]}


def _switch_legs(site: Site) -> Iterator[Row]:
    for host, nic, tests in nic_results(site):
        yield from ({**each, "network": nic["network"], "host": host, "place": SWITCH} for each in tests if each["service"] == "inbound")


def _locations(leg: Result) -> tuple[str, ...]:
    if leg["place"] == BRIDGE:
        return (path_location(leg["network"], family(leg["listener"]["target"])),)
    return nic_locations(leg["nic"]) if leg["place"] == SWITCH else (f"network {leg['network']}",)


def _remedy(place: str, is_logical: bool) -> str:
    if is_logical:
        return "Trace the connection with the overlay.ovn.explain playbook and -e ovn_from=outside."
    return "Check the flows (ovs-ofctl dump-flows) of the uplink's bridge on {host}." if place == BRIDGE else ""


def _label(network: str, listener: Result) -> str:
    return f"{listener['target']} {listener['protocol']}/{listener['port']} ({network})"
