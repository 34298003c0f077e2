# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Format the report of the explain playbook. No I/O."""

from __future__ import annotations

import json
from collections.abc import Iterable, Iterator, Mapping

from ...module_utils.tasks.undo_history import decode_record

# The maximum number of reported changes, and of resources per change.
MOST_CHANGES, MOST_ENTRIES = 3, 5
# The options that identify a resource.
NAMES = ("network", "instance", "name", "listen_address", "target_network")


def explain(result: dict, hostvars: Mapping[str, Mapping], system_ids: Mapping[str, str], central: Iterable[str]) -> list[str]:
    """Return the verdict for each connection and the details of the first. Failed connections come first.

    C(result) comes from the reachability module with C(details); a second, negated expectation in it supplies the indirect paths.
    C(system_ids) maps inventory hosts to chassis names.
    """
    expectation, *negated = result["expectations"]
    if not expectation["connections"]:
        return [f"{expectation['expectation']}: the source or the target has no NIC, so there is no connection to trace."]
    first = expectation["connections"][0]
    hosts = {
        name: said
        for host, name in system_ids.items()
        if (said := hostvars[host].get("__diagnostics_host_seen")) and not said.get("skipped")
    }
    sections = {
        "Trace result": _verdicts(expectation),
        "Indirect paths": [
            f"{each['from']} reaches {each['to']} through {', '.join(each['via'])}."
            for other in negated
            for each in other["connections"]
            if each["via"] and each["reached"]
        ],
        "Suggested action": _remedies(first, hosts),
        "Configuration": (f"{name}: {_options(entry)}" for name, entry in first["entries"].items()),
        "Ports": map(_port, first["ports"]),
        "Flows": first["flows"],
        "Hosts": _hosts(first, hosts),
        "Recent changes (roll one back with the undo playbook)": _changes(hostvars, central),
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
        if each.get("forwarded_to"):
            yield f"  Forwarded to: {', '.join(each['forwarded_to'])}"
        if each.get("uplink_source"):
            yield f"  Source address on the uplink: {each['uplink_source']}"
    if left := expectation["checked"] - len(expectation["connections"]):
        yield f"{left} more connections are not shown."


def _remedies(connection: dict, hosts: Mapping[str, Mapping]) -> list[str]:
    found = [connection["remedy"], *(f"Cannot inspect {host}: {said.get('msg')}" for host, said in hosts.items() if "ports" not in said)]
    found += [_of_port(port, host, hosts[host]) for port, host in _placed(connection, hosts)]
    found += [_of_tunnel(host, other, tunnel) for host, other, tunnel in _tunnels(connection, hosts)]
    return list(filter(None, found)) or [
        (
            "OVN does not block this connection. "
            "Check the addresses, firewall and service in the instances, and the network beyond the uplink."
        )
    ]


def _placed(connection: dict, hosts: Mapping[str, Mapping]) -> list[tuple[dict, str]]:
    """Return each port with its bound or requested chassis, if that chassis responded."""
    return [
        (port, host)
        for port in connection["ports"]
        if "ports" in hosts.get(host := port["chassis"] or port["requested_chassis"].split(",")[0], ())
    ]


def _tunnels(connection: dict, hosts: Mapping[str, Mapping]) -> Iterator[tuple[str, str, dict | None]]:
    """Yield both ends of each tunnel on the path, with None for a missing one."""
    for pair in zip(connection["chassis"], connection["chassis"][1:]):
        for host, other in (pair, pair[::-1]):
            if "tunnels" in hosts.get(host, ()):
                yield host, other, _find(hosts[host]["tunnels"], "chassis", other)


def _find(found: Iterable[dict], key: str, value: str) -> dict | None:
    return next((each for each in found if each[key] == value), None)


def _of_port(port: dict, host: str, said: Mapping) -> str:
    """Return the problem of a port on its host and the remedy, or an empty string."""
    link, remedy = _find(said["ports"], "lsp", port["name"]), f"Run the overlay.ovn.site playbook for {host}."
    if port["uplink"]:
        mapping = _find(said["bridge_mappings"], "network", port["uplink"])
        return "" if mapping and mapping["exists"] else f"{host} has no bridge for uplink {port['uplink']}. {remedy}"
    if link is None:
        # A port that is up without an interface is nested in another port.
        return "" if port["up"] else f"{host} has no interface for port {port['name']}. {remedy}"
    if link["error"]:
        return f"{host} cannot use interface {link['interface']}: {link['error']}. {remedy}"
    if link["link_state"] != "up":
        return f"Interface {link['interface']} on {host} is down. Bring up this interface and its peer in the instance."
    return (
        ""
        if link["installed"]
        else f"{host} has no flows for interface {link['interface']}. Check ovn-controller and its log on that host."
    )


def _of_tunnel(host: str, other: str, tunnel: dict | None) -> str:
    if tunnel is None or tunnel["error"]:
        return f"{host} has no working tunnel to {other}. Check ovn-controller and its log on {host}."
    if tunnel["bfd"] and tunnel["bfd"]["state"] != "up":
        return (
            f"BFD is down on the tunnel from {host} to {other}. "
            f"Check that {other} is running and that firewalls allow {tunnel['type']} traffic to and from {tunnel['remote_ip']}."
        )
    return ""


def _options(entry: dict) -> str:
    return json.dumps({name: value for name, value in entry.items() if name not in ("name", "instance")}).replace('"', "")[1:-1]


def _port(port: dict) -> str:
    asked = f", requested chassis {port['requested_chassis']}" if port["requested_chassis"] not in ("", port["chassis"]) else ""
    return f"{port['name']}: {' '.join(port['addresses'])}; {'up' if port['up'] else 'down'}, on {port['chassis'] or 'no chassis'}{asked}"


def _hosts(connection: dict, hosts: Mapping[str, Mapping]) -> Iterator[str]:
    for port, host in _placed(connection, hosts):
        if link := _find(hosts[host]["ports"], "lsp", port["name"]):
            flows = "installed" if link["installed"] else "not installed"
            yield f"{host}: interface {link['interface']} of {port['name']}: {link['link_state']}, MTU {link['mtu']}, flows {flows}; {_counted(link)}"
    for host, other, tunnel in _tunnels(connection, hosts):
        if tunnel:
            state = f"BFD {tunnel['bfd']['state']}" if tunnel["bfd"] else "BFD not enabled"
            yield f"{host}: tunnel {tunnel['name']} to {other} at {tunnel['remote_ip']}: {state}; {_counted(tunnel)}"


def _counted(interface: dict) -> str:
    counts = interface["statistics"]
    lost = sum(counts.get(name, 0) for name in ("rx_dropped", "tx_dropped", "rx_errors", "tx_errors"))
    return f"packets: {counts.get('rx_packets', 0)} received, {counts.get('tx_packets', 0)} sent, {lost} lost"


def _changes(hostvars: Mapping[str, Mapping], central: Iterable[str]) -> Iterator[str]:
    records: dict[str, str] = {}
    for host in central:
        records.update((hostvars[host].get("__diagnostics_history") or {}).get("records", {}))
    for file in sorted(records, reverse=True)[:MOST_CHANGES]:
        name, kept = file.removesuffix(".json"), json.loads(decode_record(file, records[file]))
        entries = [_called(kind, entry) for kind, some in kept["document"].items() if isinstance(some, list) for entry in some]
        more = f" and {len(entries) - MOST_ENTRIES} more" if entries[MOST_ENTRIES:] else ""
        yield f"{name} {kept['comment'] or 'by an unknown user'}: {', '.join(entries[:MOST_ENTRIES]) or 'database rows only'}{more}"


def _called(kind: str, entry: dict) -> str:
    """Return a resource's label. A network's C(network) option is its uplink, and not part of its name."""
    names = [entry["name"]] if kind == "networks" else [entry[name] for name in NAMES if entry.get(name)]
    return " ".join([kind.removeprefix("network_").removesuffix("s"), *names])
