# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""How a cluster is, for people: tables of what networks_info tells, what is wrong, and who is to ping whom. Pure."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping

from .hosts import system_ids
from .lists import host_values
from .nics import PRESENT

# How many pings each host sends; the others say the same mostly, and each takes a moment.
MOST_PINGS = 20


def status_pings(info: dict, instances: Iterable[dict], outside: Iterable[str] = ()) -> dict[str, list[dict]]:
    """Pings from the network namespaces of each host: from each NIC to the next one in its network, and to addresses C(outside)."""
    spaces = {(nic["network"], each["name"], nic.get("name", "eth0")): (each["host"], nic["netns"])
              for each in instances if each.get("state", PRESENT) == PRESENT for nic in each.get("nics") or () if nic.get("netns")}
    found: dict[str, list[dict]] = {}
    for nics in _by_network(info["nics"]).values():
        for nic, other in zip(nics, [*nics[1:], nics[0]]):
            if _identity(nic) not in spaces:
                continue
            host, netns = spaces[_identity(nic)]
            targets = [(other["instance"], address) for address in other["addresses"] if other is not nic]
            found.setdefault(host, []).extend({"from": nic["instance"], "netns": netns, "to": name, "address": address}
                                              for name, address in [*targets, *(("outside", address) for address in outside)])
    return {host: pings[:MOST_PINGS] for host, pings in found.items()}


def site_status(info: dict, hostvars: Mapping[str, Mapping], central: list[str], chassis: Iterable[str], clients: Iterable[str] = ()) -> dict[str, list[str]]:
    """The same as status(), of what the hosts have said in this run."""
    known = {host: hostvars[host] for host in chassis}
    pings = [each for variables in known.values() for each in (variables.get("__common_pings") or {}).get("results", [])]
    told = status(info, system_ids(known, known).values(), pings)
    return {**told, "faults": [*told["faults"], *_of_members(hostvars, central), *_of_certificates(hostvars, sorted({*central, *known, *clients}))]}


def _of_members(hostvars: Mapping[str, Mapping], central: Iterable[str]) -> Iterator[str]:
    for host in central:
        yield from (f"central host {host}: {each}." for each in (hostvars[host].get("__common_members") or {}).get("findings", []))


def _of_certificates(hostvars: Mapping[str, Mapping], hosts: Iterable[str]) -> Iterator[str]:
    for host, findings in host_values(hostvars, hosts, "__common_certificates", "findings").items():
        yield from (f"host {host}: {each}." for each in findings)


def status(info: dict, chassis: Iterable[str], pings: Iterable[dict]) -> dict[str, list[str]]:
    """What to show, and what is wrong. C(chassis) are those that should be there; C(pings) are the results of those that were sent."""
    chassis = list(chassis)
    pings = [{**each["item"], "rc": each["rc"], "stderr": each.get("stderr", "")} for each in pings if each.get("start")]
    lines = [
        *_table("Chassis", ("name", "host", "tunnels"), [(each["name"], each["hostname"], " ".join(each["tunnels"])) for each in info["chassis"]]),
        # No fault: they may be another inventory's.
        *(f"  {line}" for line in unknown_chassis(info, chassis)),
        *_table("Networks", ("name", "inside", "on the uplink", "gateway is on"), map(_network, info["networks"])),
        *_table("NICs", ("instance", "network", "addresses", "chassis"), map(_nic, info["nics"])),
        *_table("Pings", ("from", "to", "address", "answer"), [(each["from"], each["to"], each["address"], _answer(each)) for each in pings]),
    ]
    return {"lines": lines, "faults": [*missing_chassis(info, chassis), *_wrong(info), *_unanswered(pings)]}


def _by_network(nics: Iterable[dict]) -> dict[str, list[dict]]:
    found: dict[str, list[dict]] = {}
    for nic in nics:
        found.setdefault(nic["network"], []).append(nic)
    return found


def _identity(nic: dict) -> tuple[str, str, str]:
    return nic["network"], nic["instance"], nic["name"]


def _network(network: dict) -> tuple:
    inside, outside = ([network[f"{side}ipv{version}_address"] for version in (4, 6)] for side in ("", "uplink_"))
    return network["name"], _listed(inside), _listed(outside), network["active_chassis"] or "none"


def _nic(nic: dict) -> tuple:
    return f"{nic['instance']} {nic['name']}", nic["network"], _listed(nic["addresses"]), (nic["up"] and nic["chassis"]) or "down"


def _listed(texts: Iterable[str | None]) -> str:
    return " ".join(filter(None, texts)) or "none"


def _answer(ping: dict) -> str:
    return "yes" if ping["rc"] == 0 else "no"


def _table(title: str, head: tuple, body: Iterable[tuple]) -> list[str]:
    rows = [head, *body]
    if len(rows) == 1:
        return [f"{title}: none"]
    widths = [max(len(row[column]) for row in rows) for column in range(len(head))]
    return [f"{title}:", *("  " + "  ".join(cell.ljust(width) for cell, width in zip(row, widths)).rstrip() for row in rows)]


def unknown_chassis(info: dict, chassis: list[str]) -> Iterator[str]:
    yield from (f"{each['name']} is not in this inventory. A host that is gone for good is removed with decommission.yml "
                f"-e ovn_hosts={each['name']}." for each in info["chassis"] if each["name"] not in chassis)


def missing_chassis(info: dict, chassis: Iterable[str]) -> Iterator[str]:
    """Who was evacuated may have stopped in good order."""
    there = {*info["evacuated"], *(each["name"] for each in info["chassis"])}
    yield from (f"chassis {name} is not registered: look at ovn-controller there." for name in chassis if name not in there)


def _wrong(info: dict) -> Iterator[str]:
    yield from info["findings"]
    if info["drift"]:
        rows = ", ".join(each["after_header"] for each in info["drift"][:5])
        yield f"{len(info['drift'])} rows are not as they were made ({rows}): the playbook drift says how, site puts them right."
    for network in info["networks"]:
        if (network["uplink_ipv4_address"] or network["uplink_ipv6_address"]) and not network["active_chassis"]:
            yield f"network {network['name']} has no gateway: no chassis of its group is alive."
    disabled = {_identity({"name": "eth0", **each}) for each in info["document"]["network_nics"] if each.get("enabled") is False}
    for nic in info["nics"]:
        if not nic["up"] and _identity(nic) not in disabled:
            yield f"NIC {nic['instance']} {nic['name']} of network {nic['network']} is down: nothing is attached to its port, or its host is away."
    for check in info["health"]:
        if check["status"] != "online":
            yield f"backend {check['ip']} port {check['port']} is {check['status']}."


def _unanswered(pings: Iterable[dict]) -> Iterator[str]:
    for ping in pings:
        if ping["rc"]:
            why = f" ({ping['stderr'].strip()})" if ping["stderr"] else ""
            yield f"{ping['from']} gets no answer from {ping['to']}, {ping['address']}{why}."
