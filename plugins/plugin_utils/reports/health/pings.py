# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Explain the pings between instances that got no reply."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from shlex import quote
from typing import Any

from ansible_collections.overlay.ovn.plugins.module_utils.errors import first_few
from ansible_collections.overlay.ovn.plugins.module_utils.finding import WARNING, Finding
from ansible_collections.overlay.ovn.plugins.plugin_utils.reports.status import network_locations, nic_locations, traced_pings

from . import rules
from .site import Result, Site

EGRESS = "egress "


def diagnosed(site: Site) -> list[dict[str, Any]]:
    """Return the pings with the `nics` at their ends. A ping is `blocked` by a declared rule, or has an unmanaged `rule`."""
    nics = {nic_locations(nic)[0]: nic for nic in site.info.get("nics", ())}
    pings = traced_pings(site.pings, site.shared.get("ping_traces", {}))
    for ping in pings:
        ping["nics"] = [nics[name] for end in ("from", "to") for name in ping["expectation"][end] if name in nics]
        for flow in ping.get("flows", ()):
            if (rule := rules.behind_flow(site, ping["nics"][0]["network"], flow)) and not rule["declared"]:
                ping.update(blocked=False, rule=rule)
    return pings


def failures(site: Site, pings: Sequence[Result]) -> Iterator[Finding]:
    """Yield the failed pings. Those that could not be sent come first, because they show which instance is broken."""
    failed = sorted((each for each in pings if not each["answered"] and not each.get("blocked")), key=lambda each: not each["error"])
    working = {(nic["lsp"], ":" in each["address"]) for each in pings if each["answered"] for nic in each["nics"]}
    counts = Counter(nic["lsp"] for each in failed for nic in each["nics"])
    connected = {name for each in pings if each["answered"] and len(_chassis(each)) > 1 for name in _chassis(each)}
    yield from _isolated_hosts(site, [each for each in failed if not each["error"] and not each.get("reason")], connected)
    uplinks = {each["name"]: each.get("network", "") for each in site.info.get("document", {}).get("networks", ())}
    for ping in failed:
        why = ping["error"] or ping.get("reason")
        message = f"{ping['from']} gets no ping reply from {ping['to']} ({ping['address']}){f': {why}' if why else ''}"
        # The first location groups the finding with others, so it is the end that fails most often.
        ends = ping["nics"] if ping["error"] else sorted(ping["nics"], key=lambda nic: -counts[nic["lsp"]])
        related = tuple(name for nic in ends for name in nic_locations(nic))
        if len(ends) == 1 and not ping["error"]:
            network = site.networks[ends[0]["network"]]
            egress = egress_location(
                network["active_chassis"], uplinks.get(network["name"], ""), "IPv6" if ":" in ping["address"] else "IPv4"
            )
            related = (*network_locations(network), egress, *related)
        hosts_work = len(_chassis(ping)) == 1 or _chassis(ping) <= connected
        if rule := ping.get("rule"):
            yield rules.blocking(site, rule)
            yield Finding("ping-failed", message, _trace_remedy(ping), related=(rules.location(rule),))
        elif why:
            yield Finding("ping-failed", message, "" if ping["error"] else _trace_remedy(ping), related=related)
        elif len(ends) == 2 and all((nic["lsp"], ":" in ping["address"]) in working for nic in ends) and hosts_work:
            yield Finding(
                "ping-failed",
                f"{message}, although other pings of both instances work",
                f"If {ping['to']} ignores pings, add it to ovn_status_skip.",
                WARNING,
                related=related,
            )
        else:
            yield Finding("ping-failed", message, f"The cause is unknown. {_trace_remedy(ping)}", related=related)


def size_losses(site: Site, pings: Sequence[Result]) -> Iterator[Finding]:
    for ping in (each for each in pings if each.get("large_lost")):
        gateways = network_locations(site.networks[ping["nics"][0]["network"]]) if len(ping["nics"]) == 1 else ()
        yield Finding(
            "packet-size",
            f"{ping['to']} ({ping['address']}) answers small pings from {ping['from']}, but none of {ping['size']} bytes",
            related=(size_location(ping["address"]), *gateways, *(name for nic in ping["nics"] for name in nic_locations(nic))),
        )


def size_location(target: str) -> str:
    return f"large packets to {target}"


def egress_location(chassis: str, uplink: str, traffic: str) -> str:
    """Return the location of one type of traffic that leaves through a gateway's uplink."""
    return f"{EGRESS}{chassis} {uplink} {traffic}"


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
