# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Compare each host's identity, database, addresses and ports with the inventory and the southbound database."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from contextlib import suppress
from shlex import quote

from ansible_collections.overlay.ovn.plugins.module_utils.errors import InvalidInput, first_few
from ansible_collections.overlay.ovn.plugins.module_utils.finding import ERROR, WARNING, Finding
from ansible_collections.overlay.ovn.plugins.module_utils.host.chassis.keys import endpoint
from ansible_collections.overlay.ovn.plugins.plugin_utils.reports.status import nic_locations

from .catalog import SITE
from .data_plane import broken_tunnels, silent_peers
from .site import Result, Site


def settings(site: Site) -> Iterator[Finding]:
    """Yield the chassis whose settings are not those of the inventory."""
    for host, switch in site.subsets("switch").items():
        if not (expected := site.observed[host].get("expected")):
            continue
        if not switch["remote"]:
            yield Finding(
                "chassis-unconfigured",
                f"host {host}: the Open vSwitch database has no OVN settings. It was lost or never configured",
                host=host,
            )
            continue
        if switch["system_id"] != site.system_ids[host]:
            yield Finding(
                "chassis-identity",
                f"host {host} has the system ID {switch['system_id']}, but the inventory has {site.system_ids[host]}",
                host=host,
            )
        actual, wanted = _endpoints(switch["remote"]), _endpoints(expected["remote"])
        if wanted - actual:
            text = f"host {host} uses the southbound database {','.join(switch['remote'])}, but the inventory has {','.join(expected['remote'])}"
            yield Finding("chassis-database", text, f"Run {SITE}." if wanted & actual else "", WARNING if wanted & actual else ERROR, host)


def _endpoints(given: Iterable[str]) -> set[str]:
    with suppress(InvalidInput, ValueError):
        return set(map(endpoint, given))
    return set(given)


def duplicates(site: Site) -> Iterator[Finding]:
    """Yield the chassis whose southbound record is also written by another host."""
    registered = {each["name"]: [tunnel.split()[1] for tunnel in each["tunnels"]] for each in site.info.get("chassis", ())}
    for host, switch in site.subsets("switch").items():
        name, daemon = site.system_ids[host], site.health[host].get("controller", {})
        contested = site.diagnostics.get("contested", {}).get(name, ())
        others = sorted({*contested, *registered.get(name, ())} - set(switch.get("addresses", ())))
        # A working ovn-controller corrects its record at once.
        can_write = daemon.get("state") == "running" and not (
            daemon["disconnected"] or daemon["rejected"] or switch["match_northd_version"]
        )
        if contested or (others and can_write):
            yield Finding(
                "chassis-duplicate",
                f"host {host}: another host{f' at {first_few(others)}' if others else ''} also registers as chassis {name}",
                host=host,
            )


def addresses(site: Site) -> Iterator[Finding]:
    """Yield the hosts that lack an address. Behind NAT that is normal, so it counts only if connections fail."""
    cut_off = {host for pair in broken_tunnels(site) for host in pair}
    for host, health in site.health.items():
        switch, expected = health.get("switch", {}), site.observed[host].get("expected", {}).get("addresses")
        has_outage = _failed_checks(site, host) & {"raft-member", "database-down"} or not site.is_readable
        if host in cut_off and expected and switch.get("addresses") and set(switch["addresses"]) != set(expected):
            yield Finding(
                "host-address",
                f"host {host} uses the tunnel address {first_few(switch['addresses'])}, but the inventory has {first_few(expected)}",
                f"Run {SITE}.",
                host=host,
            )
        elif missing := [
            *(switch.get("foreign_addresses", ()) if host in cut_off else ()),
            *(health.get("missing_addresses", ()) if has_outage else ()),
        ]:
            yield Finding("host-address", f"host {host} does not have its address {missing[0]}", host=host)


def _failed_checks(site: Site, host: str) -> set[str]:
    return {each["id"] for each in site.observed[host].get("members", {}).get("checks", ())}


def partitions(site: Site, found: Iterable[Finding]) -> Iterator[Finding]:
    """Yield the hosts that lose tunnel packets, pings and database connections alike, which no single port explains."""
    for finding in found:
        if finding.id == "tunnel-down" and not finding.severity:
            host = finding.host
            peers = sorted(peer for pair in broken_tunnels(site) if host in pair for peer in pair - {host})
            silent = [
                each for end in (host, *peers) for name, each in silent_peers(site, end).items() if host in (end, site.aliases.get(name))
            ]
            disconnected = any(_is_disconnected(site, end) for end in (host, *finding.related) if end in site.health)
            if silent and not any(each["answers_ping"] for each in silent) and disconnected:
                yield Finding(
                    "host-network",
                    f"host {host}: tunnels, pings and database connections fail between it and {first_few(peers)}",
                    host=host,
                    related=finding.related,
                )


def _is_disconnected(site: Site, host: str) -> bool:
    return "raft-member" in _failed_checks(site, host) or bool(site.health[host].get("controller", {}).get("disconnected"))


def ports(site: Site) -> Iterator[Finding]:
    """Yield the logical ports with several interfaces or on the wrong host, and our interfaces that have no logical port."""
    attached = {host: state["ports"] for host, state in site.subsets("forwarding").items()}
    for nic in site.info.get("nics", ()):
        subject, host = f"NIC {nic['instance']} {nic['name']}", site.aliases.get(nic["chassis"], nic["chassis"])
        interfaces = [each for each in attached.get(host, {}).get(nic["lsp"], ()) if each["exists"]]
        if len(interfaces) > 1:
            stale = [each for each in interfaces if not each["managed"]]
            yield Finding(
                "port-duplicate",
                f"host {host}: the interfaces {first_few(each['name'] for each in interfaces)} all claim the port of {subject}",
                f"Run '{_deletion(stale)}' on {host}." if len(stale) == len(interfaces) - 1 else "",
                related=nic_locations(nic),
            )
        if host and (home := nic.get("host")) in attached and home != host and "migration" not in nic:
            yield Finding(
                "port-binding",
                f"{subject} is bound to {host}, but the inventory has it on {home}",
                severity=ERROR if nic["lsp"] in attached[home] else WARNING,
                related=(*nic_locations(nic), home),
            )
        if "hosts" in nic:
            yield from _host_list(site, nic, host, attached)
    known = {*site.diagnostics.get("ports", ()), *(nic["lsp"] for nic in site.info.get("nics", ()))}
    for host, by_port in attached.items() if site.diagnostics else ():
        for port in sorted(by_port.keys() - known):
            if names := [each["name"] for each in by_port[port] if each["managed"]]:
                yield Finding(
                    "nic-orphaned",
                    f"host {host}: the interface {first_few(names)} belongs to the logical port {port}, which does not exist",
                    host=host,
                )


def _host_list(site: Site, nic: Result, bound: str | None, attached: dict[str, Result]) -> Iterator[Finding]:
    """Yield the differences between the host list of a running virtual machine and the hosts on which its NIC would work."""
    if not bound:
        return
    subject = f"NIC {nic['instance']} {nic['name']}"
    if bound not in nic["hosts"]:
        yield Finding(
            "port-binding",
            f"{subject} is bound to {bound}, but the inventory has it on {' or '.join(nic['hosts'])}",
            severity=WARNING,
            related=nic_locations(dict(nic)),
        )
    requested = nic.get("requested_chassis", [nic["chassis"]])
    if missing := [
        host for host in nic["hosts"] if host in attached and (nic["lsp"] not in attached[host] or site.system_ids[host] not in requested)
    ]:
        yield Finding(
            "migration-unprepared", f"{subject} would not be connected on {first_few(missing)}, although its instance may run there"
        )


def _deletion(interfaces: Iterable[Result]) -> str:
    return "ovs-vsctl " + " -- ".join(f"--with-iface del-port {quote(each['name'])}" for each in interfaces)
