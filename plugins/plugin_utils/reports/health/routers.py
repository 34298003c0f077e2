# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Evaluate the packets that the gateways sent through their routers."""

from __future__ import annotations

from collections.abc import Iterator
from ipaddress import ip_address, ip_network
from typing import NamedTuple

from ansible_collections.overlay.ovn.plugins.module_utils.errors import first_few
from ansible_collections.overlay.ovn.plugins.module_utils.finding import Finding
from ansible_collections.overlay.ovn.plugins.module_utils.health.router_probe import MAX_SEARCHES, Stage
from ansible_collections.overlay.ovn.plugins.module_utils.network.base.names import Names, shared_switch_name
from ansible_collections.overlay.ovn.plugins.plugin_utils.reports.status import table

from . import rules
from .catalog import SITE
from .data_plane import broken_tunnels
from .locations import egress_location, path_location, size_location
from .site import Result, Site

DEAD, UNCONFIRMED = "router-path", "router-path-unconfirmed"
PROGRESS = {
    Stage.NOT_SENT: "not tested, because the flows of this OVN pipeline were not recognized",
    Stage.ENTERED: "the packet entered the router, but was not routed",
    Stage.ROUTED: "the packet was routed, but a router policy dropped it",
    Stage.DIVERTED: "the packet was routed away from the uplink",
    Stage.ALLOWED: "the packet passed the router's policies, but did not reach the uplink",
    Stage.SENT: "the packet entered the uplink's bridge, but no reply came back",
    Stage.RETURNED: "the reply came back from the uplink, but the router did not accept or translate it",
    Stage.TRANSLATED: "the reply entered the router, but was not routed",
    Stage.REPLY_ROUTED: "the reply was routed, but a router policy dropped it",
    Stage.ANSWERED: "answered",
}
# The texts for Stage.SENT if the host could observe its interfaces.
EGRESS = {
    True: "the packet reached the uplink, but no reply came back",
    False: "the router sent the packet, but it was lost inside the host",
    None: "",
}
# The kind of rule, other than a policy, that can stop a packet after each stage. Such ACLs are those of the external switch.
OBSTACLES = {
    Stage.ENTERED: "static_routes",
    Stage.DIVERTED: "static_routes",
    Stage.TRANSLATED: "static_routes",
    Stage.ALLOWED: "acls",
    Stage.RETURNED: "acls",
}


class Verdict(NamedTuple):
    """The check that a probe fails, if any, and what is known beyond its stage."""

    check: str = ""
    detail: str = ""
    remedy: str = ""
    # Other hosts whose failure can explain the lost packet.
    related: tuple[str, ...] = ()


class Routers:
    """The probes of a site with their results."""

    def __init__(self, site: Site) -> None:
        self._site = site
        self._probes = [
            {**probe, **probe["path"], **result, "stage": Stage[result["stage"]]}
            for host, results in site.subsets("routers").items()
            for probe, result in zip((each for each in site.probes if each.get("host") == host), results)
        ]
        self._answering = {(each["uplink"], each["gateway"]) for each in self._probes if each["stage"] > Stage.SENT}
        self._broken_tunnels = broken_tunnels(site)
        self._verdicts = [(each, self._verdict(each)) for each in sorted(self._probes, key=_label)]
        onward = [
            {
                **each,
                "policy": None,
                "left": None,
                "size_passes": None,
                "answers_pings": False,
                "duplicates": {},
                **each["onward"],
                "stage": Stage[each["onward"]["stage"]],
                "is_onward": True,
            }
            for each, verdict in self._verdicts
            if "onward" in each and each["stage"] >= Stage.SENT and verdict.check in ("", UNCONFIRMED)
        ]
        self._verdicts += [(each, self._verdict(each)) for each in onward]

    @property
    def probes(self) -> list[Result]:
        return [each for each, _verdict in self._verdicts]

    def answered_targets(self) -> set[tuple[str, str]]:
        """Return each network and address between which a ping was answered."""
        return {(each["network"], each["gateway"]) for each in self.probes if each.get("answers_pings")}

    def silent_paths(self) -> dict[tuple[str, str], bool]:
        """Return the networks and families whose router got no reply at all, and whether a finding or a declared rule accounts for that."""
        working = {(each["network"], each["family"]) for each in self.probes if each["stage"] in (Stage.ANSWERED, Stage.NOT_SENT)}
        return {
            key: bool(verdict.check or self._policy(each))
            for each, verdict in self._verdicts
            if "is_onward" not in each and (key := (each["network"], each["family"])) not in working
        }

    def lines(self) -> list[str]:
        rows = [(each["network"], each["host"], each["gateway"], _text(each, verdict)) for each, verdict in self._verdicts]
        return table("Paths to the uplink's gateway", ("network", "host", "gateway", "result"), rows) if rows else []

    def not_checked(self) -> Iterator[str]:
        reasons = {_label(each): each.get("omitted", "the active gateway was not inspected") for each in self._site.probes}
        for each, verdict in self._verdicts:
            is_open = each["stage"] == Stage.NOT_SENT or (each["stage"] != Stage.ANSWERED and not verdict.check)
            reasons[_label(each)] = _text(each, verdict) if is_open else ""
        for reason in filter(None, dict.fromkeys(reasons.values())):
            yield f"path to the uplink's gateway of {first_few(label for label, text in reasons.items() if text == reason)}: {reason}"
        if labels := [_label(each) for each in self._probes if each.get("default_route")]:
            yield f"path through the host of {first_few(labels)}: its default route has no gateway that instances can ping. Name a target in ovn_status_outside"
        if hosts := sorted(
            {each["host"] for each in self._probes if each["stage"] and len(each.get("duplicates", ())) < len(each.get("answers", ())) - 1}
        ):
            yield f"duplicates of some listen addresses on {first_few(hosts)}: each run tests a random sample of {MAX_SEARCHES} per gateway"

    def findings(self) -> Iterator[Finding]:
        """Yield one finding for the networks of a host that fail in the same way."""
        yield from self._unanswered()
        yield from self._duplicates()
        yield from self._size_losses()
        yield from self._missing_routes()
        groups: dict[tuple[str, str, Verdict], list[Result]] = {}
        for each, verdict in self._verdicts:
            if verdict.check:
                groups.setdefault((each["host"], _text(each, verdict), verdict), []).append(each)
        for (host, text, verdict), probes in groups.items():
            blockers = [rule for each in probes if (rule := self._policy(each))]
            yield from (rules.blocking(self._site, rule) for rule in blockers)
            target = probes[0]["gateway"] if "is_onward" in probes[0] else "the uplink's gateway"
            egress = [self._egress(each) for each in probes if "is_onward" in each or each.get("beyond") is not None]
            paths = [path_location(each["network"], each["family"]) for each in probes]
            yield Finding(
                verdict.check,
                f"host {host}: path from {first_few(map(_label, probes))} to {target}: {text}",
                self._known_cause(probes[0]) or verdict.remedy.replace("{bindings}", " ".join(map(self._binding, probes))),
                host=host,
                related=(*map(rules.location, blockers), *verdict.related, *egress, *paths),
            )

    def _egress(self, probe: Result) -> str:
        return egress_location(self._site.system_ids[probe["host"]], probe["uplink"], probe["family"])

    def _known_cause(self, probe: Result) -> str:
        """Return what the site playbook warns about, if it can explain that a packet did not reach the gateway."""
        state = self._site.health[probe["host"]].get("forwarding", {})
        if probe["stage"] == Stage.ALLOWED and state.get("mapping_warnings"):
            return " ".join(state["mapping_warnings"])
        if probe.get("gateway_macs") == [] and (bridge := (state["uplinks"].get(probe["uplink"]) or {}).get("empty_bridge")):
            return f"The Linux bridge {bridge} has no port other than OVN's. Add the external interface of {{host}} to it."
        return ""

    def _missing_routes(self) -> Iterator[Finding]:
        """A host can be offline on purpose, unless its gateway must answer. An address in ovn_status_outside is tested instead."""
        groups: dict[tuple[str, str, bool], list[Result]] = {}
        for each in self._probes:
            if each.get("default_route") is False:
                groups.setdefault((each["host"], each["family"], each["must_answer"] and each["family"] == "IPv4"), []).append(each)
        for (host, family, is_needed), probes in groups.items():
            yield Finding(
                DEAD if is_needed else UNCONFIRMED,
                f"host {host} has no {family} default route, so {first_few(each['network'] for each in probes)} cannot reach "
                f"{family} addresses beyond the host's own networks",
                "Restore the route." + ("" if is_needed else f" If the host has none on purpose, add {UNCONFIRMED} to ovn_status_ignore."),
                host=host,
                related=tuple(path_location(each["network"], each["family"]) for each in probes),
            )

    def _duplicates(self) -> Iterator[Finding]:
        for each in self._probes:
            for address, macs in sorted(each.get("duplicates", {}).items()):
                if macs:
                    yield Finding(
                        "address-conflict",
                        f"the device {first_few(macs)} on uplink {each['uplink']} also has the listen address {address} "
                        f"of network {each['network']}, and can take its connections",
                        "Remove the address from that device, or choose another listen address.",
                        related=(f"address {address}",),
                    )

    def _size_losses(self) -> Iterator[Finding]:
        groups: dict[tuple[str, str, int], list[str]] = {}
        for each, _verdict in self._verdicts:
            if each.get("size_passes") is False:
                groups.setdefault((each["host"], each["gateway"], each["size"]), []).append(each["network"])
        for (host, target, size), networks in groups.items():
            yield Finding(
                "packet-size",
                f"{target} answers small pings from the router of {first_few(networks)} on {host}, but none of {size} bytes",
                related=(size_location(target), host),
            )

    def _unanswered(self) -> Iterator[Finding]:
        groups: dict[tuple[str, str], list[str]] = {}
        for each, verdict in self._verdicts:
            # A declared ACL that stops the probe can stop ARP too.
            for address in each.get("unanswered", ()) if verdict.check or each["stage"] != Stage.RETURNED else ():
                groups.setdefault((each["host"], each["uplink"]), []).append(f"{address} ({each['network']})")
        for (host, uplink), addresses in groups.items():
            yield Finding(
                "router-address",
                f"host {host}: {len(addresses)} address(es) on uplink {uplink} do not answer ARP or NDP: {first_few(addresses)}",
                host=host,
            )

    def _verdict(self, probe: Result) -> Verdict:
        if probe["stage"] == Stage.ANSWERED:
            return Verdict()
        if probe["stage"] == Stage.NOT_SENT:
            return Verdict(
                UNCONFIRMED, remedy="Test the connection from an instance. To turn this check off, set ovn_status_probe_routers to false."
            )
        if rule := self._policy(probe):
            return (
                Verdict(detail=f"The declared {rules.describe(rule)} applies")
                if rule["declared"]
                else Verdict(DEAD, f"See {rules.describe(rule)}")
            )
        if probe["nat"] and probe.get("sent_from") in (probe["ping_source"], probe["tcp_source"]):
            return Verdict(DEAD, "The router did not translate its source address")
        if "is_onward" in probe and probe["stage"] == Stage.DIVERTED:
            return Verdict(detail="The target is inside OVN")
        if verdict := None if "is_onward" in probe else self._neighbor_problem(probe):
            return verdict
        if probe.get("left") is False:
            return _lost_in_host(probe)
        if probe["stage"] == Stage.SENT:
            return self._silence(probe)
        if rule := min(self._suspects(probe), key=lambda each: each["declared"], default=None):
            return Verdict(
                "" if rule["declared"] else DEAD, f"The {'declared' if rule['declared'] else 'unmanaged'} {rules.describe(rule)} may apply"
            )
        return self._released_gateway(probe) or Verdict(DEAD)

    def _released_gateway(self, probe: Result) -> Verdict | None:
        """Return a verdict if the host has lost all other gateways. OVN can then release the network before the southbound database shows it."""
        members = (self._site.in_service.get(each["name"]) for each in self._site.networks[probe["network"]]["chassis"])
        others = tuple(sorted(host for host in members if host and host != probe["host"]))
        if probe["stage"] == Stage.ALLOWED and others and all(frozenset((probe["host"], host)) in self._broken_tunnels for host in others):
            return Verdict(
                "gateway-missing",
                "The tunnels to all other gateways are down, so this host has probably stopped acting as the gateway",
                related=others,
            )
        return None

    def _neighbor_problem(self, probe: Result) -> Verdict | None:
        gateway, macs, used = probe["gateway"], probe.get("gateway_macs"), probe.get("sent_to")
        if probe.get("conflicts"):
            return Verdict(
                "address-conflict", f"The device {first_few(probe['conflicts'])} also has the router's address {probe['address']}"
            )
        if macs and used and used not in macs and (probe["static_mac"] or self._binding(probe)):
            return Verdict(
                "gateway-mac",
                f"The router sends to {used}, but {gateway} has the MAC address {first_few(macs)}",
                f"Correct {probe['family'].lower()}_gateway_hwaddr of the uplink and run {SITE}."
                if probe["static_mac"]
                else f"Run 'ovn-sbctl --no-leader-only --if-exists destroy MAC_Binding {{bindings}}' on {self._site.database_host}.",
            )
        if macs == [] and not probe["static_mac"]:
            return Verdict(
                DEAD,
                f"{gateway} does not answer {'NDP' if ':' in gateway else 'ARP'} either",
                f"Check the upstream router, its connection to {{host}}, and the gateway address of uplink {probe['uplink']}.",
            )
        return None

    def _silence(self, probe: Result) -> Verdict:
        """Evaluate a packet that was sent correctly to a gateway that is up."""
        if not probe["expects_reply"]:
            return Verdict(detail="The gateway may have no route to the test address")
        skip = "add the network to ovn_status_skip."
        if (
            "is_onward" in probe
            and probe["host_nat"]
            and probe.get("left")
            and probe["left_from"] == probe["address"]
            and not probe["to_host"]
        ):
            return Verdict(DEAD, "The host did not translate its source address", f"Run {SITE}, and check the other NAT rules on {{host}}.")
        if probe["must_answer"] and ("is_onward" in probe or "onward" not in probe):
            return Verdict(
                DEAD, "The uplink is in ovn_status_gateway_answers", f"Check {probe['gateway']} and the network between it and {{host}}."
            )
        if "is_onward" in probe and probe["beyond"]:
            return Verdict(
                DEAD, "The target is in ovn_status_outside", f"Check {probe['gateway']} and the network between it and {{host}}."
            )
        if "is_onward" in probe:
            return Verdict(
                UNCONFIRMED,
                "The host's gateway ignores pings, or the network has no outside access",
                f"Name an address that answers pings in ovn_status_outside, or add {UNCONFIRMED} to ovn_status_ignore.",
            )
        if probe.get("onward", {}).get("stage") == Stage.ANSWERED.name:
            return Verdict(detail="The host ignores pings, but forwards them")
        if (probe["uplink"], probe["gateway"]) not in self._answering:
            return Verdict(
                UNCONFIRMED,
                "The gateway ignores pings, or the network has no outside access",
                "If it normally answers, this is an outage: add the uplink to ovn_status_gateway_answers to make it an error. "
                f"Otherwise, allow pings to the gateway, or add {UNCONFIRMED} to ovn_status_ignore.",
            )
        cause = "The cause is unknown." if probe["nat"] else "The network has no NAT, so the gateway needs a route to its subnet."
        return Verdict(DEAD, "The gateway answers other networks", f"{cause} If the gateway ignores this network on purpose, {skip}")

    def _policy(self, probe: Result) -> Result | None:
        """Return the policy that dropped or rerouted a packet, unless it is a generated one."""
        rule = rules.behind_flow(self._site, probe["network"], self._site.diagnostics["policy_flows"].get(probe.get("policy")))
        return rule if rule and (probe["stage"] in (Stage.ROUTED, Stage.REPLY_ROUTED) or rule["columns"]["action"] == "reroute") else None

    def _suspects(self, probe: Result) -> Iterator[Result]:
        for rule in rules.of_network(self._site, probe["network"]):
            row = rule["columns"]
            filters = rule["parent"] in (self._names(probe).external_switch, shared_switch_name(probe["uplink"])) and row.get("action") in (
                "drop",
                "reject",
            )
            routes = any(_covers(row.get("ip_prefix", ""), probe[end]) for end in ("gateway", "tcp_source"))
            if rule["column"] == OBSTACLES.get(probe["stage"]) and (filters or routes):
                yield rule

    def _binding(self, probe: Result) -> str:
        """Return the UUID of the MAC binding that a packet used, or an empty string."""
        return str(
            self._site.diagnostics["mac_bindings"].get(
                f"{self._names(probe).external_router_port} {probe['gateway']} {probe.get('sent_to')}", ""
            )
        )

    def _names(self, probe: Result) -> Names:
        return Names(self._site.networks[probe["network"]]["base_name"])


def _lost_in_host(probe: Result) -> Verdict:
    """Evaluate a packet that did not leave the host. A firewall can protect the LAN's router on purpose, and still pass other traffic."""
    if not probe["interface"]:
        return Verdict(
            DEAD,
            "No interface transmitted it",
            "Check the flows (ovs-ofctl dump-flows) and the interfaces of the uplink's bridge on {host}.",
        )
    detail = f"It was last seen on {probe['interface']}"
    remedy = f"Check the firewall, bridge ports and routing rules of {{host}}, and its connection to {probe['gateway']}."
    if probe["filtered"] and not probe["must_answer"] and not probe["beyond"]:
        advice = "name an allowed target in ovn_status_outside" if "is_onward" in probe else f"add {UNCONFIRMED} to ovn_status_ignore"
        return Verdict(UNCONFIRMED, f"{detail}, and the host's firewall may drop it", f"{remedy} If only this test is blocked, {advice}.")
    return Verdict(DEAD, detail, f"{remedy} If the network is isolated on purpose, add it to ovn_status_skip.")


def _covers(prefix: str, address: str) -> bool:
    try:
        return ip_address(address) in ip_network(prefix, strict=False)
    except ValueError:
        return False


def _label(probe: Result) -> str:
    return f"{probe['network']} ({probe['family']}{', through the host' if 'is_onward' in probe else ''})"


def _text(probe: Result, verdict: Verdict) -> str:
    return ". ".join(filter(None, [EGRESS.get(probe.get("left")) or PROGRESS[probe["stage"]], verdict.detail]))
