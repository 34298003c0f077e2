# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Group the ports that neither ovn-trace(8) nor the evaluation of its output can tell apart. No I/O.

The classes come from the southbound database, not from the stored configuration, so they also reflect unmanaged rows.
"""

from __future__ import annotations

import json
import re
from collections.abc import Hashable, Iterable, Iterator, Mapping
from dataclasses import dataclass
from functools import cached_property

from ..model.marks import ACL_MARK, NETWORK_MARK, NIC_MARK
from .detours import guest_routes, neighbors
from .instance_routes import offered_routes, routing_profile
from .paths import mentioned_addresses, prefix_samples
from .placement import Placement
from .reasons import OFFSET, REFUSED
from .signatures import STRING, Signatures
from .topology import NORMAL, Port, Topology

# The southbound columns that affect a trace, by table. OVN 22.03 lacks port_security, and has logical flows instead.
COLUMNS = {
    "Logical_Flow": ["logical_datapath", "logical_dp_group", "pipeline", "table_id", "priority", "match", "actions", "external_ids"],
    "Logical_DP_Group": ["_uuid", "datapaths"],
    "Port_Binding": ["_uuid", "logical_port", "datapath", "tunnel_key", "type", "options", "port_security"],
    "Address_Set": ["name", "addresses"],
    "Port_Group": ["name", "ports"],
    "Multicast_Group": ["_uuid", "datapath", "ports"],
    "MAC_Binding": ["datapath", "logical_port", "ip", "mac"],
    "FDB": ["dp_key", "port_key", "mac"],
    "Datapath_Binding": ["_uuid", "tunnel_key"],
}
# Arguments that differ for each port, but do not affect where a packet goes.
IRRELEVANT_ARGUMENTS = re.compile(rf'\b(log|put_dhcp_opts|put_dhcpv6_opts|set_queue)\((?:{STRING}|[^")])*\)')
# The solicited-node multicast addresses in neighbor discovery flows, which are derived from nd.target.
SOLICITED_NODE = re.compile(r"(?:ff02::1:ff|33:33:ff)[\da-f:]+(?=.* nd\.target =)")
SET_NAME = re.compile(r"\$([\w.]+)")
# The addresses that OVN's predicates, such as ip4.mcast, compare with.
PREDEFINED = "224.0.0.0/4 255.255.255.255 ff00::/8 fe80::/64 01:00:00:00:00:00/01:00:00:00:00:00"


@dataclass(frozen=True)
class Equivalence:
    """Finds equivalent ports. `tables` has the rows of COLUMNS, and `acls` those of the northbound ACL table."""

    tables: Mapping[str, list[dict]]
    acls: list[dict]
    topology: Topology
    placement: Placement

    def scope(self, ports: Iterable[str]) -> set[str]:
        """Return the datapaths that packets from these ports can get to without leaving OVN. Others may reuse their addresses."""
        links: dict[str, set[str]] = {}
        for row in self._bindings.values():
            if peer := self._bindings.get(row["options"].get("peer")):
                links.setdefault(row["datapath"], set()).add(peer["datapath"])
                links.setdefault(peer["datapath"], set()).add(row["datapath"])
        found, pending = set(), {self._bindings[port]["datapath"] for port in ports if port in self._bindings}
        while pending:
            found.add(datapath := pending.pop())
            pending |= links.get(datapath, set()) - found
        return found

    def classes(self, scope: set[str]) -> dict[str, int]:
        """Return a number for each instance port in the datapaths. Ports with the same number are equivalent for traces within them."""
        bindings = [row for row in self._bindings.values() if row["datapath"] in scope]
        ports = [port for row in bindings if (port := self.topology.ports.get(row["logical_port"])) and port.kind == NORMAL]
        signatures = Signatures(
            {
                port.name: [str(each) for each in (port.mac, *port.addresses, port.link_local, *self.topology.slaac(port)) if each]
                for port in ports
            }
        )
        signatures.distinguish(port.name for port in ports if port.shared)
        routes = {(port.switch, *route) for port in ports for route in guest_routes(port, self.topology)}
        gateways = {each.instance or each.name for switch, _prefix, hop in routes for each in neighbors(switch, hop, self.topology)}
        signatures.distinguish(port.name for port in ports if (port.instance or port.name) in gateways)
        signatures.add_record("guest routes", _words(*(prefix for _switch, prefix, _hop in routes)))
        offered = {prefix for port in ports for prefix in offered_routes(port, 4, self.topology) or () if prefix.prefixlen}
        signatures.add_record("offered routes", _words(*offered))
        self._add_flows(signatures, scope)
        for group, names in self._groups(bindings, scope):
            signatures.add_set(group, json.dumps(list(names)))
        for context, text in (*self._southbound_records(bindings, scope), *self._northbound_records(ports)):
            signatures.add_record(context, text)
        found = signatures.result()
        numbers: dict[Hashable, int] = {}
        return {port.name: numbers.setdefault((found[port.name], self._attributes(port)), len(numbers)) for port in ports}

    @cached_property
    def _bindings(self) -> dict[str, dict]:
        return {row["logical_port"]: row for row in self.tables["Port_Binding"]}

    def _add_flows(self, signatures: Signatures, scope: set[str]) -> None:
        datapaths = scope | {row["_uuid"] for row in self.tables["Logical_DP_Group"] if not scope.isdisjoint(row["datapaths"])}
        used_sets = set()
        for index, row in enumerate(self.tables["Logical_Flow"]):
            if (flow_datapath := row["logical_datapath"] or row["logical_dp_group"]) in datapaths:
                context = flow_datapath, row["pipeline"], row["table_id"], row["priority"], index if self._may_tie(row) else None
                match, actions = (SOLICITED_NODE.sub("", row[column]) for column in ("match", "actions"))
                signatures.add_flow(context, match, IRRELEVANT_ARGUMENTS.sub(r"\1", actions))
                used_sets.update(SET_NAME.findall(row["match"]))
        for row in self.tables["Address_Set"]:
            if row["name"] in used_sets:
                signatures.add_set(f"${row['name']}", " ".join(row["addresses"]))

    def _may_tie(self, flow: dict) -> bool:
        """Return whether a flow with another action may match at the same priority. The winner is then arbitrary for each flow."""
        stage = flow["external_ids"].get("stage-name", "")
        return stage == "lr_in_policy" or ("_acl" in stage and flow["priority"] - OFFSET in self._contested_priorities)

    @cached_property
    def _contested_priorities(self) -> set[int]:
        """The priorities of unmanaged ACLs at which some ACLs allow and others block."""
        unmanaged = {row["priority"] for row in self.acls if row["external_ids"].keys().isdisjoint((ACL_MARK, NETWORK_MARK, NIC_MARK))}
        return unmanaged.intersection(
            *({row["priority"] for row in self.acls if (row["action"] in REFUSED) == blocks} for blocks in (False, True))
        )

    def _groups(self, bindings: list[dict], scope: set[str]) -> Iterator[tuple[str, Iterable[str]]]:
        names = {row["_uuid"]: row["logical_port"] for row in bindings}
        yield from ((f"@{row['name']}", row["ports"]) for row in self.tables["Port_Group"])
        yield from (
            (row["_uuid"], [names.get(port, "") for port in row["ports"]])
            for row in self.tables["Multicast_Group"]
            if row["datapath"] in scope
        )

    def _southbound_records(self, bindings: list[dict], scope: set[str]) -> Iterator[tuple[Hashable, str]]:
        """Yield port security and learned addresses."""
        keys = {row["_uuid"]: row["tunnel_key"] for row in self.tables["Datapath_Binding"]}
        names = {(keys[row["datapath"]], row["tunnel_key"]): json.dumps(row["logical_port"]) for row in bindings}
        for row in bindings:
            yield (row["datapath"], row["type"]), ", ".join([json.dumps(row["logical_port"]), *sorted(row.get("port_security", ()))])
        yield from (
            (("neighbor", row["logical_port"]), f"{row['ip']} {row['mac']}")
            for row in self.tables["MAC_Binding"]
            if row["datapath"] in scope
        )
        yield from (("FDB", f"{name} {row['mac']}") for row in self.tables["FDB"] if (name := names.get((row["dp_key"], row["port_key"]))))

    def _northbound_records(self, ports: list[Port]) -> Iterator[tuple[Hashable, str]]:
        """Yield every address in the topology that is used to build packets or to interpret traces."""
        topology = self.topology
        for index, router in enumerate(topology.routers):
            yield from (((index, "route"), _words(prefix, hop, *prefix_samples(prefix, [], topology))) for prefix, hop in router.routes)
            yield from (((index, "SNAT"), _words(*each)) for each in router.snats)
            yield from (
                ((index, "address"), str(each))
                for each in (*router.answers, *(each.network for port in router.ports for each in port.interfaces))
            )
            yield from (((index, "hidden"), str(each)) for each in router.hidden)
        for index, listener in enumerate((*topology.listeners, *topology.published.values())):
            yield (index, "listener"), _words(listener.address, *(address for address, _port in listener.backends))
        yield from (("security", ", ".join([json.dumps(port.name), *port.security])) for port in ports)
        in_acls = mentioned_addresses(list({port.acls: port for port in ports}.values()), topology)
        yield "other", _words(PREDEFINED, *topology.sharers, *topology.listen_addresses, *in_acls)

    def _attributes(self, port: Port) -> Hashable:
        """Return what a verdict can depend on besides names and addresses. For the chassis itself, see TraceLog."""
        host = self.placement.host(port)
        routes = guest_routes(port, self.topology)
        links = (host.uplinks if port.provider else host.zones) if host else None
        return (
            port.switch,
            port.acls,
            routes,
            len(port.addresses),
            bool(port.instance),
            port.is_up,
            links,
            routing_profile(port, self.topology),
        )


def _words(*values: object) -> str:
    return " ".join(map(str, values))
