# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""One page on a connection, for people: what the databases and the hosts on its way say of it, and what to do. Pure."""

from __future__ import annotations

import base64
import json
from collections.abc import Iterable, Iterator, Mapping
from pathlib import PurePosixPath

# How many changes are told, and how many entries of each.
MOST_CHANGES, MOST_ENTRIES = 3, 5
# What an entry is known by.
NAMES = ("network", "instance", "name", "listen_address", "target_network")


def explain(result: dict, hostvars: Mapping[str, Mapping], system_ids: Mapping[str, str], central: Iterable[str]) -> list[str]:
    """The verdict on each connection, and all that is known of the first one, which fails if any does.

    C(result) is that of the module reachability, with details; C(system_ids) are the chassis of the inventory by host.
    """
    expectation, *negated = result["expectations"]
    if not expectation["connections"]:
        return [f"{expectation['expectation']}: one of the two has no NIC, so there is no connection to look at."]
    first = expectation["connections"][0]
    hosts = {name: said for host, name in system_ids.items() if (said := hostvars[host].get("__common_host_seen"))}
    sections = {
        "By OVN's flows": _verdicts(expectation),
        "Indirect paths": [f"{each['from']} reaches {each['to']} through {', '.join(each['via'])}."
                           for other in negated for each in other["connections"] if each["via"] and each["reached"]],
        "What to do": _remedies(first, hosts),
        "What was asked for": (f"{name}: {_options(entry)}" for name, entry in first["entries"].items()),
        "Ports": map(_port, first["ports"]),
        "Flows": first["flows"],
        "Hosts": _hosts(first, hosts),
        "Last changes (the playbook undo takes one back)": _changes(hostvars, central),
    }
    return [line for title, some in sections.items() if (lines := [f"  {each}" for each in some]) for line in (title, *lines)]


def _verdicts(expectation: dict) -> Iterator[str]:
    for each in expectation["connections"]:
        if each["reached"]:
            yield f"{each['from']} reaches {each['to']}."
        elif each.get("partial"):
            yield f"{each['from']} reaches {each['to']} for only some backends or ECMP next hops: {each['reason']}."
        else:
            yield f"{each['from']} does not reach {each['to']}: {each['reason']}."
        if each["path"]:
            yield f"  Path: {', '.join(each['path'])}"
        if each.get("uplink_source"):
            yield f"  Source address on the uplink: {each['uplink_source']}"
    if left := expectation["checked"] - len(expectation["connections"]):
        yield f"And {left} more connections."


def _remedies(connection: dict, hosts: Mapping[str, Mapping]) -> list[str]:
    found = [connection["remedy"], *(f"{host} does not tell what it has: {said.get('msg')}" for host, said in hosts.items() if "ports" not in said)]
    found += [_of_port(port, host, hosts[host]) for port, host in _placed(connection, hosts)]
    found += [_of_tunnel(host, other, tunnel) for host, other, tunnel in _tunnels(connection, hosts)]
    return list(filter(None, found)) or ["Nothing is in its way here. Look at addresses, firewall and service in the instances, and beyond the uplink."]


def _placed(connection: dict, hosts: Mapping[str, Mapping]) -> list[tuple[dict, str]]:
    """Each port with the chassis that has it, or should, as far as these have answered."""
    return [(port, host) for port in connection["ports"] if "ports" in hosts.get(host := port["chassis"] or port["requested_chassis"], ())]


def _tunnels(connection: dict, hosts: Mapping[str, Mapping]) -> Iterator[tuple[str, str, dict | None]]:
    """Both ends of each tunnel on the way; None for one that is missing."""
    for pair in zip(connection["chassis"], connection["chassis"][1:]):
        for host, other in (pair, pair[::-1]):
            if "tunnels" in hosts.get(host, ()):
                yield host, other, _find(hosts[host]["tunnels"], "chassis", other)


def _find(found: Iterable[dict], key: str, value: str) -> dict | None:
    return next((each for each in found if each[key] == value), None)


def _of_port(port: dict, host: str, said: Mapping) -> str:
    """What is wrong with it on its host, and what to do."""
    link, remedy = _find(said["ports"], "lsp", port["name"]), f"Run the playbook site for {host}."
    if port["uplink"]:
        mapping = _find(said["bridge_mappings"], "network", port["uplink"])
        return "" if mapping and mapping["exists"] else f"{host} has no bridge for uplink {port['uplink']}. {remedy}"
    if link is None:
        # One that is up without a link is nested in another.
        return "" if port["up"] else f"{host} has no link of port {port['name']}. {remedy}"
    if link["error"]:
        return f"{host} cannot use link {link['interface']}: {link['error']}. {remedy}"
    if link["link_state"] != "up":
        return f"Link {link['interface']} on {host} is down. Set it up, and its other end in the instance."
    return "" if link["installed"] else f"{host} has no flows for link {link['interface']}. See that ovn-controller runs there, and read its log."


def _of_tunnel(host: str, other: str, tunnel: dict | None) -> str:
    if tunnel is None or tunnel["error"]:
        return f"{host} has no tunnel to {other} that works. See that ovn-controller runs there, and read its log."
    if tunnel["bfd"] and tunnel["bfd"]["state"] != "up":
        return f"{other} does not answer {host} in their tunnel. See that it is alive, and that {tunnel['type']} passes to {tunnel['remote_ip']} and back."
    return ""


def _options(entry: dict) -> str:
    return json.dumps({name: value for name, value in entry.items() if name not in ("name", "instance")}).replace('"', "")[1:-1]


def _port(port: dict) -> str:
    asked = f", asks for {port['requested_chassis']}" if port["requested_chassis"] not in ("", port["chassis"]) else ""
    return f"{port['name']}: {' '.join(port['addresses'])}; {'up' if port['up'] else 'down'}, on {port['chassis'] or 'no chassis'}{asked}"


def _hosts(connection: dict, hosts: Mapping[str, Mapping]) -> Iterator[str]:
    for port, host in _placed(connection, hosts):
        if link := _find(hosts[host]["ports"], "lsp", port["name"]):
            flows = "installed" if link["installed"] else "not installed"
            yield f"{host}: link {link['interface']} of {port['name']}: {link['link_state']}, MTU {link['mtu']}, flows {flows}; {_counted(link)}"
    for host, other, tunnel in _tunnels(connection, hosts):
        if tunnel:
            state = f"BFD {tunnel['bfd']['state']}" if tunnel["bfd"] else "not watched by BFD"
            yield f"{host}: tunnel {tunnel['name']} to {other} at {tunnel['remote_ip']}: {state}; {_counted(tunnel)}"


def _counted(interface: dict) -> str:
    counts = interface["statistics"]
    lost = sum(counts.get(name, 0) for name in ("rx_dropped", "tx_dropped", "rx_errors", "tx_errors"))
    return f"packets: {counts.get('rx_packets', 0)} from it, {counts.get('tx_packets', 0)} to it, {lost} lost"


def _changes(hostvars: Mapping[str, Mapping], central: Iterable[str]) -> Iterator[str]:
    files = {PurePosixPath(each["item"]).stem: each["content"] for host in central
             for each in (hostvars[host].get("__common_last_changes") or {}).get("results", ()) if "content" in each}
    for name in sorted(files, reverse=True)[:MOST_CHANGES]:
        kept = json.loads(base64.b64decode(files[name]))
        entries = [_called(kind, entry) for kind, some in kept["document"].items() if isinstance(some, list) for entry in some]
        more = f" and {len(entries) - MOST_ENTRIES} more" if entries[MOST_ENTRIES:] else ""
        yield f"{name} {kept['comment'] or 'by somebody'}: {', '.join(entries[:MOST_ENTRIES])}{more}"


def _called(kind: str, entry: dict) -> str:
    """A network's option C(network) is its uplink."""
    names = [entry["name"]] if kind == "networks" else [entry[name] for name in NAMES if entry.get(name)]
    return " ".join([kind.removeprefix("network_").removesuffix("s"), *names])
