# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The interconnect_info task: report the gateways and peerings of a site, and their problems."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from ...errors import InvalidInput, Refused, Unreachable
from ...model import northbound as nb
from ...model.marks import INTERCONNECT_MARK
from ...network.base.addresses import Prefix
from ...ovsdb import operations as op
from ...reconcile.engine import reconcile
from . import state
from .changes import OWNER, Change
from .layout import Choice
from .peering import Peering, Switches, chassis_faults, intersection, prefixes
from .state import Site, select

ARGUMENTS = state.ARGUMENTS


def run_interconnect_info(params: dict[str, Any], _check_mode: bool) -> dict[str, Any]:
    """Run the interconnect_info module and return its result."""
    name, stored = state.read_membership(params)
    result: dict[str, Any] = {"changed": False, "site": name if stored else "", "gateways": {}, "peers": [], "findings": []}
    if not stored:
        return result
    with state.open_site(name, params, stored) as site:
        try:
            switches, gateways = state.read_switches(site.ic_nb), state.read_gateways(site.ic_sb)
        except (Unreachable, Refused) as exc:
            return {
                **result,
                "findings": [f"cannot read the interconnection databases, so gateway failover between sites does not work: {exc.reason}"],
            }
        peerings = [each for _name, each in sorted(state.read_peerings(site, switches).items())]
        peers = [_describe(site, each, switches) for each in peerings]
        findings = [fault.message for fault in chassis_faults("", name, state.read_chassis(site.sb), gateways)]
        findings += [f"the {each} is down: {peer['reason']}" for each, peer in zip(peerings, peers) if peer["state"] == "down"]
        return {**result, "gateways": gateways, "peers": peers, "findings": [*findings, *_outdated(site, peerings)]}


def _describe(site: Site, peering: Peering, switches: Switches) -> dict[str, Any]:
    """Return the state of a peering as the site's own databases have it, because they determine where packets go."""
    local, remote = (_bound_chassis(site, port) for port in (f"cr-{peering.base}-lrp-transit", f"{peering.switch}-{peering.target_site}"))
    routes = [
        route
        for router in select(site.nb, "Logical_Router", "static_routes", name=f"{peering.base}-lr")
        for uuid in router["static_routes"]
        for route in select(site.nb, nb.STATIC_ROUTE.name, "ip_prefix", "external_ids", _uuid=["uuid", uuid])
    ]
    learned = prefixes(route["ip_prefix"] for route in routes if "ic-learned-route" in route["external_ids"])
    # The transit router learns all published subnets, but receives only the packets that the network's router sends to it.
    used, other = intersection(learned, _routed_to_transit_router(site, peering)), peering.other_side(switches)
    accepted = not (other and other.target_subnets) or intersection(other.target_subnets, peering.subnets)
    remedy = "correct target_subnets" if peering.target_subnets else "check that the networks have an IP version in common"
    status, reason = next(
        (
            (status, reason)
            for is_fine, status, reason in (
                (peering.switch in switches, "down", "its transit switch is missing; run the site playbook in both sites"),
                (other, "pending", f"site {peering.target_site} has no matching peering"),
                (local, "down", "this site has no active gateway; check ovn-controller on the gateway hosts"),
                (remote, "down", f"site {peering.target_site} has no active gateway; run the status playbook there"),
                (learned, "down", "no routes were learned; check ovn-ic in both sites"),
                (
                    used,
                    "down",
                    f"the network has no route to the other site's subnets {' '.join(map(str, learned))}; {remedy}, and run the site playbook",
                ),
                (
                    accepted,
                    "down",
                    f"target_subnets in site {peering.target_site} matches no subnet of this network; correct it in that site",
                ),
            )
            if not is_fine
        ),
        ("up", ""),
    )
    return {
        "network": peering.network,
        "target_site": peering.target_site,
        "target_network": peering.target_network,
        "state": status,
        "reason": reason,
        "transit_switch": peering.switch,
        "gateway": local,
        "target_gateway": remote,
        "learned_routes": list(map(str, used)),
    }


def _routed_to_transit_router(site: Site, peering: Peering) -> tuple[Prefix, ...]:
    """Return the prefixes that the network's router sends to the other site."""
    where = [
        ["external_ids", "includes", ["map", [[INTERCONNECT_MARK, peering.switch]]]],
        ["output_port", "==", f"{peering.base}-lrp-peer"],
    ]
    return prefixes(route["ip_prefix"] for route in site.nb.read([op.select(nb.STATIC_ROUTE.name, where, ["ip_prefix"])])[0])


def _bound_chassis(site: Site, port: str) -> str | None:
    return next(
        (
            chassis["name"]
            for binding in select(site.sb, "Port_Binding", "chassis", logical_port=port)
            if binding["chassis"]
            for chassis in select(site.sb, "Chassis", "name", _uuid=["uuid", binding["chassis"]])
        ),
        None,
    )


def _outdated(site: Site, peerings: list[Peering]) -> Iterator[str]:
    """Yield a finding if subnets changed in either site or rows were edited. The gateways are not compared."""
    networks = state.read_networks(site.nb, {each.network for each in peerings}, {each.switch for each in peerings})
    yield from (
        f"the local network of the {each} no longer exists: run the site playbook" for each in peerings if each.network not in networks
    )
    change = Change(site, [each for each in peerings if each.network in networks], networks=networks, choice=Choice(gateways=[]))
    try:
        change.transit_switches(site.ic_nb)
        outcome = reconcile(site.nb, nb.TABLES, change.northbound, owner=OWNER, check_mode=True)
    except InvalidInput as exc:
        yield from (fault.message for fault in exc.faults)
    else:
        if outcome.changed:
            yield f"the peerings with other sites are out of date: run the site playbook. {outcome.result()['plan']['text']}"
