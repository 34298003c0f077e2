# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Explain the pings of instances that got no reply."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass, field
from shlex import quote
from typing import Any

from ansible_collections.overlay.ovn.plugins.module_utils.errors import first_few
from ansible_collections.overlay.ovn.plugins.module_utils.finding import WARNING, Finding
from ansible_collections.overlay.ovn.plugins.plugin_utils.reports.status import network_locations, nic_locations, traced_pings

from . import rules
from .locations import outbound_locations, size_location
from .site import Result, Site

ONE_NIC = (
    "Check the addresses and routes in the instance, its limit of tracked connections, "
    "and the upstream router's firewall, route and neighbor entry for its outside address. "
    "If the restriction is intended, add the instance to ovn_status_skip."
)


@dataclass(frozen=True)
class _Evidence:
    """What all pings together show about the cause of a failed one."""

    # The networks and addresses between which any probe's ping was answered.
    answering: Collection[tuple[str, str]]
    # The logical ports that were inspected from inside, and those of them with a firewall.
    senders: set[str] = field(default_factory=set)
    filtering: set[str] = field(default_factory=set)
    # The logical ports with an answered ping, each with whether it used IPv6.
    working: set[tuple[str, bool]] = field(default_factory=set)
    # The chassis that exchanged a ping with another one.
    connected: set[str] = field(default_factory=set)
    # The number of failed pings of each logical port.
    losses: Counter[str] = field(default_factory=Counter)


def diagnosed(site: Site) -> list[dict[str, Any]]:
    """Return the pings with the `nics` at their ends. A ping is `blocked` by a declared rule, or has an unmanaged `rule`."""
    nics = {nic_locations(nic)[0]: nic for nic in site.info.get("nics", ())}
    pings = [*traced_pings(site.pings, site.shared.get("ping_traces", {})), *map(dict, site.shared.get("denied_pings", ()))]
    for ping in pings:
        ping["nics"] = [nics[name] for end in ("from", "to") for name in ping["expectation"][end] if name in nics]
        for flow in ping.get("flows", ()):
            if (rule := rules.behind_flow(site, ping["nics"][0]["network"], flow)) and not rule["declared"]:
                ping.update(blocked=False, rule=rule)
    return pings


def answered_targets(pings: Sequence[Result]) -> set[tuple[str, str]]:
    """Return each network and address between which a ping was answered."""
    return {(nic["network"], each["address"]) for each in pings if each["answered"] for nic in each["nics"][:1]}


def failures(site: Site, pings: Sequence[Result], answering: Collection[tuple[str, str]]) -> Iterator[Finding]:
    """Yield the failed pings. Those that could not be sent come first, because they show which instance is broken.

    `answering` has the networks and addresses between which any probe's ping was answered.
    """
    failed = sorted((each for each in pings if _is_failure(site, each, answering)), key=lambda each: not each["error"])
    evidence = _gather_evidence(pings, failed, answering)
    unexplained = [each for each in failed if not (each["error"] or each.get("reason") or _guest_cause(each, evidence))]
    yield from _isolated_hosts(site, unexplained, evidence.connected)
    for ping in failed:
        yield from _findings(site, ping, evidence)


def _gather_evidence(pings: Sequence[Result], failed: Sequence[Result], answering: Collection[tuple[str, str]]) -> _Evidence:
    evidence = _Evidence(answering)
    for ping in pings:
        sender = [nic["lsp"] for nic in ping["nics"][:1]]
        if not ping.get("blocked"):
            evidence.senders.update(sender)
        if ping.get("filtered"):
            evidence.filtering.update(sender)
        if ping["answered"]:
            evidence.working.update(_ends_with_family(ping))
        if ping["answered"] and len(_chassis(ping)) > 1:
            evidence.connected.update(_chassis(ping))
    for ping in failed:
        evidence.losses.update(nic["lsp"] for nic in ping["nics"])
    return evidence


def _findings(site: Site, ping: Result, evidence: _Evidence) -> Iterator[Finding]:
    """Yield the finding of a failed ping, after that of an unmanaged rule that blocks it."""
    why = ping["error"] or ping.get("reason")
    message = f"{ping['from']} gets no ping reply from {ping['to']} ({ping['address']})"
    if why:
        message += f": {why}"
    ends = _ranked_ends(ping, evidence)
    related = _locations(site, ping, ends)
    # An upstream firewall or a route in the guest can restrict an instance on purpose.
    is_required = not ping.get("optional") or site.expects_ping(ends[0], ping["address"])
    severity = "" if is_required else WARNING
    if rule := ping.get("rule"):
        if is_required:
            yield rules.blocking(site, rule)
        yield Finding("ping-failed", message, _trace_remedy(ping), severity, related=(rules.location(rule),))
    elif not ping.get("reason") and (cause := _guest_cause(ping, evidence)):
        remedy = "If that is intended, add the instance to ovn_status_skip. Otherwise, check its firewall, addresses and routes."
        yield Finding("ping-failed", f"{message.rstrip('.')}; {cause}", remedy, WARNING, related=related)
    elif why:
        yield Finding("ping-failed", message, "" if ping["error"] else _trace_remedy(ping), severity, related=related)
    elif _both_ends_work(ping, evidence):
        remedy = f"If {ping['to']} ignores pings, add it to ovn_status_skip."
        yield Finding("ping-failed", f"{message}, although other pings of both instances work", remedy, WARNING, related=related)
    elif len(ends) == 1 and (ends[0]["network"], ping["address"]) in evidence.answering:
        yield Finding("ping-failed", f"{message}, although it answers other pings from that network", ONE_NIC, severity, related=related)
    else:
        yield Finding("ping-failed", message, f"The cause is unknown. {_trace_remedy(ping)}", related=related)


def _ranked_ends(ping: Result, evidence: _Evidence) -> list[dict[str, Any]]:
    """The first location groups a finding with others, so it is the end that could not send, or else the one that fails most often."""
    if ping["error"]:
        return ping["nics"]
    return sorted(ping["nics"], key=lambda nic: -evidence.losses[nic["lsp"]])


def _locations(site: Site, ping: Result, ends: Sequence[dict[str, Any]]) -> tuple[str, ...]:
    of_nics = tuple(name for nic in ends for name in nic_locations(nic))
    if len(ends) == 1 and not ping["error"]:
        return (*outbound_locations(site, ends[0]["network"], ping["address"]), *of_nics)
    return of_nics


def _both_ends_work(ping: Result, evidence: _Evidence) -> bool:
    """Return whether other pings show that both NICs of a ping work, and the tunnels of their hosts."""
    hosts_work = len(_chassis(ping)) == 1 or _chassis(ping) <= evidence.connected
    return len(ping["nics"]) == 2 and _ends_with_family(ping) <= evidence.working and hosts_work


def _ends_with_family(ping: Result) -> set[tuple[str, bool]]:
    """Return the logical port of each end, and whether the ping uses IPv6."""
    return {(nic["lsp"], ":" in ping["address"]) for nic in ping["nics"]}


def size_losses(site: Site, pings: Sequence[Result]) -> Iterator[Finding]:
    for ping in (each for each in pings if each.get("large_lost")):
        gateways = network_locations(site.networks[ping["nics"][0]["network"]]) if len(ping["nics"]) == 1 else ()
        yield Finding(
            "packet-size",
            f"{ping['to']} ({ping['address']}) answers small pings from {ping['from']}, but none of {ping['size']} bytes",
            related=(size_location(ping["address"]), *gateways, *(name for nic in ping["nics"] for name in nic_locations(nic))),
        )


def _guest_cause(ping: Result, evidence: _Evidence) -> str:
    """Return how an instance's own settings can explain a loss."""
    source, *targets = ping["nics"]
    if not targets and (source["network"], ping["address"]) not in evidence.answering:
        return ""
    if names := [nic["instance"] for nic in ping["nics"] if nic["lsp"] in evidence.filtering and not ping["error"]]:
        return f"the firewall of {names[-1]} may drop pings"
    if ping.get("optional") and (ping["error"] or ping.get("multihomed")):
        return f"{ping['from']} may not use its network's router"
    return f"{ping['to']} may ignore pings" if targets and targets[0]["lsp"] not in evidence.senders and not ping["error"] else ""


def _is_failure(site: Site, ping: Result, answering: Collection[tuple[str, str]]) -> bool:
    """A stopped instance has its own finding, and so has a gateway that answers nobody."""
    if ping["answered"] or ping.get("blocked") or any(nic["lsp"] in site.stopped for nic in ping["nics"]):
        return False
    return not ping.get("optional") or (ping["nics"][0]["network"], ping["address"]) in answering


def _chassis(ping: Result) -> set[str]:
    return {nic["chassis"] for nic in ping["nics"]}


def _trace_remedy(ping: Result) -> str:
    target = ping["to" if len(ping["nics"]) == 2 else "address"]
    return (
        f"To see the path, run the overlay.ovn.explain playbook with -e {quote('ovn_from=' + ping['from'])} -e {quote('ovn_to=' + target)}."
    )


def _isolated_hosts(site: Site, lost: Sequence[Result], connected: set[str]) -> Iterator[Finding]:
    """Yield the chassis on which several instances lose pings, and none exchanges any with another host."""
    nics = [nic for each in lost if len(each["nics"]) == 2 for nic in each["nics"]]
    for chassis, host in site.in_service.items():
        instances = sorted({nic["instance"] for nic in nics if nic["chassis"] == chassis})
        if len(instances) > 1 and chassis not in connected and connected:
            yield Finding(
                "host-traffic", f"host {host}: pings of its instances {first_few(instances)} fail, unlike those of other hosts", host=host
            )
