# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Health checks of the flows and interfaces of each chassis."""

from __future__ import annotations

from collections.abc import Iterator
from shlex import quote

from ansible_collections.overlay.ovn.plugins.module_utils.errors import first_few
from ansible_collections.overlay.ovn.plugins.module_utils.finding import ERROR, WARNING, Finding
from ansible_collections.overlay.ovn.plugins.module_utils.inventory.nics import uplink_name
from ansible_collections.overlay.ovn.plugins.plugin_utils.reports.status import disabled_nics, reattach

from .catalog import CHECKS
from .site import Result, Site

ETHERNET_MTU = 1500
# Entries expire all the time, so a full connection table is rarely exactly at its limit.
FULL_SHARE, MIN_CONNECTIONS = 0.98, 262144
STATES = {"down": "is down", "missing": "does not exist", "no carrier": "has no carrier"}


def required_uplinks(info: Result) -> dict[str, dict[str, Result]]:
    """Return the stored options of the uplinks that each chassis needs as a gateway, as a cold standby or for a provider network.

    `mtu` is the largest that a network needs.
    """
    document = info.get("document", {})
    stored = {each["name"]: each for each in document.get("uplinks", ())}
    by_network = {each["name"]: stored.get(uplink_name(each)) for each in document.get("networks", ())}
    required: dict[str, dict[str, Result]] = {}
    for network in sorted(info.get("networks", ()), key=lambda each: each["mtu"] or 0):
        if uplink := by_network.get(network["name"]):
            mtu = outbound_size(network["mtu"], uplink)
            users = [*(each["name"] for each in network["chassis"]), *network.get("standby", ())]
            if "provider" in network:
                users = [name for nic in info["nics"] if nic["network"] == network["name"] for name in _possible_chassis(nic) if name]
            for chassis in users:
                required.setdefault(chassis, {})[uplink["name"]] = {**uplink, "mtu": mtu}
    return required


def _possible_chassis(nic: Result) -> list[str | None]:
    """Return the chassis that has bound a NIC, and those to which its instance can migrate."""
    return [nic["chassis"], *nic.get("requested_chassis", ()), nic.get("migration", {}).get("to")]


def outbound_size(mtu: int | None, uplink: Result) -> int:
    """Return the size of the largest packet that an uplink must carry for a network or NIC with this MTU."""
    return min(mtu or 0, int(uplink.get("mtu") or uplink.get("bridge_mtu") or ETHERNET_MTU))


def flows(site: Site) -> Iterator[Finding]:
    """Yield the chassis that drop packets although their daemons run and their ports are up."""
    for host, state in site.subsets("forwarding").items():
        if state["flow_restore_wait"]:
            yield Finding(
                "flow-restore-wait",
                f"host {host}: Open vSwitch forwards no new connections, because flow-restore-wait is still set",
                host=host,
            )
        if not state["has_flows"]:
            yield Finding(
                "flows-missing", f"host {host}: the bridge {state['bridge']} does not have the flows of ovn-controller", host=host
            )


def conntrack(site: Site) -> Iterator[Finding]:
    """Yield the hosts that cannot track new connections, which NAT and stateful ACLs then drop."""
    for host, state in site.subsets("forwarding").items():
        if (table := state["conntrack"]) and table["count"] >= FULL_SHARE * table["limit"]:
            kind, limit = table["datapath"], max(2 * table["count"], MIN_CONNECTIONS)
            command = (
                f"sysctl net.netfilter.nf_conntrack_max={limit}"
                if kind == "system"
                else f"ovs-appctl dpctl/ct-set-maxconns {kind}@ovs-{kind} {limit}"
            )
            yield Finding(
                "conntrack-full",
                f"host {host}: the connection tracking table is full, with {table['count']} of {table['limit']} entries",
                f"To raise the limit until the next restart, run '{command}' on {host}.",
                host=host,
            )


def nics(site: Site) -> Iterator[Finding]:
    """Yield the NICs that are up in the database but not on their host. An instance may be stopped on purpose, and then has no carrier."""
    down = {
        (site.system_ids[host], port): link
        for host, state in site.subsets("forwarding").items()
        for port, link in state["nics_down"].items()
    }
    disabled = disabled_nics(site.info)
    for nic in site.info.get("nics", ()):
        if (
            nic["up"]
            and (link := down.get((nic["chassis"], nic["lsp"])))
            and (nic["network"], nic["instance"], nic["name"]) not in disabled
        ):
            host = site.aliases[nic["chassis"]]
            yield Finding(
                "nic-down",
                f"NIC {nic['instance']} {nic['name']} of network {nic['network']} is down: on {host}, {_describe(link)}",
                _remedy(link, host, "Start the instance, or set its interface up.") or reattach(nic),
                WARNING if nic["lsp"] in site.stopped else ERROR,
                related=(f"port {nic['lsp']}", nic["chassis"]),
            )


def uplinks(site: Site) -> Iterator[Finding]:
    """Yield the gateways, active or not, that cannot use an uplink."""
    required = required_uplinks(site.info)
    answers: dict[str, dict[str, bool]] = {}
    for host, state in site.subsets("forwarding").items():
        for name, uplink in state["uplinks"].items():
            subject = f"host {host}: uplink {name}"
            if outage := _outage(uplink, host):
                yield _with_networks(site, name, Finding("uplink-down", f"{subject} does not work: {outage[0]}", outage[1], host=host))
                continue
            for each in uplink.get("firewalls", ()):
                yield Finding(
                    "uplink-firewall", f"{subject}: {each['problem']}", each["remedy"], ERROR if each["certain"] else WARNING, host
                )
            mtu = required[site.system_ids[host]][name]["mtu"]
            if all(0 < (link["mtu"] or 0) < mtu for link in uplink["interfaces"]):
                link = uplink["interfaces"][0]
                yield Finding(
                    "uplink-mtu",
                    f"{subject} drops large packets: {link['name']} has the MTU {link['mtu']}, but a network has {mtu}",
                    f"Run 'ip link set {quote(link['name'])} mtu {max(mtu, ETHERNET_MTU)}' on {host}, or lower bridge_mtu of the network.",
                    host=host,
                )
            if uplink["gateway_answers"] is not None:
                answers.setdefault(name, {})[host] = uplink["gateway_answers"]
    for name, by_host in answers.items():
        yield from (_with_networks(site, name, each) for each in _silent_router(name, by_host))
        yield from _silent_lan(site, name, by_host)


def demotions(site: Site) -> Iterator[Finding]:
    """Yield the gateways that uplink failover ranks last. A demotion is reported even if the feature has been turned off since."""
    networks: dict[str, list[str]] = {}
    for network in site.info.get("networks", ()):
        for gateway in network["chassis"]:
            if gateway.get("demoted"):
                networks.setdefault(gateway["name"], []).append(network["name"])
    for chassis, names in networks.items():
        yield Finding(
            "gateway-demoted",
            f"gateway {chassis} is demoted for {first_few(names)}, because its uplink lost its carrier",
            related=(chassis,),
        )


def _outage(uplink: Result | None, host: str) -> tuple[str, str] | None:
    """Return why an uplink cannot work and the remedy, which is empty for the default."""
    if not uplink:
        return "it is not mapped to an existing bridge", ""
    bridge, links = uplink["bridge"], uplink["interfaces"]
    if not links:
        return f"the bridge {bridge} has no interface to the external network", ""
    if all(link["state"] != "up" for link in links):
        return _describe(links[0]), _remedy(links[0], host, "Check the cable and the switch port.")
    if port := uplink.get("detached"):
        return f"{port} is no longer a port of the uplink's Linux bridge, which may have been recreated", ""
    if not uplink["has_flows"]:
        return f"the bridge {bridge} has no flows", f"Run 'ovs-ofctl add-flow {quote(bridge)} priority=0,actions=NORMAL' on {host}."
    return None


def _silent_router(uplink: str, answers: dict[str, bool]) -> Iterator[Finding]:
    """A router may ignore ARP probes, so silence is an error only if another host gets an answer. The router probe finds a dead router."""
    if answered := [host for host, answer in answers.items() if answer]:
        for host in sorted(answers.keys() - answered):
            yield Finding(
                "uplink-gateway",
                f"host {host}: the router of uplink {uplink} does not answer, although it answers {first_few(answered)}",
                host=host,
            )


def _silent_lan(site: Site, uplink: str, answers: dict[str, bool]) -> Iterator[Finding]:
    """Warn if no host gets an answer on an uplink that has no logical router to probe it. The probes cannot reach an instance."""
    address = str(site.stored["uplinks"].get(uplink, {}).get("ipv4_gateway")).partition("/")[0]
    is_instance = any(address in nic["addresses"] for nic in site.info.get("nics", ()))
    if not (any(answers.values()) or _routed_networks(site, uplink) or is_instance):
        yield Finding(
            "uplink-gateway",
            f"the router {address} of uplink {uplink} answers the ARP probes of no host (tested: {first_few(sorted(answers))})",
            "Check the router, the uplink's ipv4_gateway and the VLAN of the switch ports. Some routers ignore ARP probes.",
            WARNING,
        )


def _routed_networks(site: Site, uplink: str) -> list[Result]:
    return [each for name, each in site.networks.items() if "provider" not in each and site.uplink_of(name).get("name") == uplink]


def _with_networks(site: Site, uplink: str, finding: Finding) -> Finding:
    """Return the finding about a host's failed uplink with the networks that it affects, and with an evacuation if that would help."""
    chassis = site.system_ids[finding.host]
    served = [each for each in _routed_networks(site, uplink) if chassis in _gateways(each)]
    active = [each for each in served if each["active_chassis"] == chassis]
    groups = {
        "Networks without external traffic": active,
        "Networks that it cannot take over": [each for each in served if each not in active],
    }
    effects = [f"{title}: {first_few(each['name'] for each in networks)}" for title, networks in groups.items() if networks]
    remedy = finding.remedy or CHECKS[finding.id].remedy
    if any(_can_take_over(site, name, uplink) for each in active or served for name in _gateways(each) if name != chassis):
        purpose = "move these networks to another gateway" if active else "keep these networks away from it"
        remedy += f" To {purpose} until then, run overlay.ovn.evacuate with -e ovn_hosts={finding.host}."
    return finding._replace(message=". ".join([finding.message, *effects]), remedy=remedy)


def _gateways(network: Result) -> list[str]:
    return [*(each["name"] for each in network["chassis"]), *network.get("standby", ())]


def _can_take_over(site: Site, chassis: str, uplink: str) -> bool:
    """Return whether a chassis was inspected, and has a working uplink on which the router is not silent only for it."""
    states = {host: state["uplinks"].get(uplink) for host, state in site.subsets("forwarding").items()}
    own = states.get(host := site.in_service.get(chassis, ""))
    is_answered = any(each and each["gateway_answers"] for each in states.values())
    return bool(own and not _outage(own, host) and not (is_answered and own["gateway_answers"] is False))


def _describe(link: Result) -> str:
    return f"the interface {link['name']} {STATES[link['state']]}"


def _remedy(link: Result, host: str, no_carrier: str) -> str:
    return {"down": f"Run 'ip link set {quote(link['name'])} up' on {host}.", "no carrier": no_carrier}.get(link["state"], "")
