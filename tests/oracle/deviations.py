# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Where our rows differ from the recorded ones on purpose: what is taken out of both before they are compared, and why."""

from __future__ import annotations

import json
import re
from collections.abc import Callable
from dataclasses import dataclass
from ipaddress import ip_network

from .normalise import each_member

THEIR_MARKS = ("lxd_", "incus_")
OUR_MARKS = "overlay_"
# The UUID of an instance.
INSTANCE = re.compile(r"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}")
STRAY = re.compile(r"(lxd|incus)_acl0(_\w+)?")
QUALIFIED_NAME = re.compile(r".+\.[^.]+\.ovn")
NIC_DEFAULTS = (100, 111)
PORT = {"src": "inport", "dst": "outport"}
ADDRESSES = re.compile(r"\(ip4\.(src|dst) == \$(lxd_\w+?)((?:_routes)?)_ip4 \|\| ip6\.\1 == \$\2\3_ip6\)")


@dataclass(frozen=True)
class Deviation:
    """C(reason) is for the reader; C(level) takes the difference out of one row of C(table) (of any, when None), or says with a
    true value that the whole row is one. C(daemon) is whom it concerns, when it is one of them only."""

    table: str | None
    reason: str
    level: Callable[[dict], bool | None]
    daemon: str | None = None


def _without_keys(column: str, keys: Callable[[str], bool]) -> Callable[[dict], None]:
    def level(row: dict) -> None:
        if isinstance(row.get(column), dict):
            row[column] = {key: value for key, value in row[column].items() if not keys(key)}
            if not row[column]:
                del row[column]

    return level


def _without_dangling(row: dict) -> None:
    for column in ("load_balancer", "ports", "dns_records"):
        each_member(row, column, lambda each: None if each.startswith("<uuid:") else each)


def _without_host_lengths(row: dict) -> None:
    for column in ("ip_prefix", "logical_ip"):
        if column in row:
            row[column] = _alone(row[column])
    for column in ("static_routes", "nat"):
        each_member(row, column, lambda each: _alone(each.removesuffix(">")) + ">")


def _alone(prefix: str) -> str:
    return prefix.removesuffix("/128" if prefix.count(":") > 1 else "/32")


def _without_fixed(row: dict) -> None:
    """The router, the last address and ranges are not NICs'."""
    other = row.get("other_config", {})
    if "exclude_ips" in other:
        subnet = ip_network(other["subnet"])
        own = {str(subnet.network_address + 1), str(subnet.broadcast_address - 1)}
        words = [word for word in other["exclude_ips"].split() if ".." in word or word in own]
        row["other_config"] = {**other, "exclude_ips": " ".join(words)}


def _without_records(is_omitted: Callable[[str], object]) -> Callable[[dict], None]:
    def kept(records: dict[str, str]) -> dict[str, str]:
        return {name: value for name, value in records.items() if not is_omitted(name)}

    def level(row: dict) -> None:
        if "records" in row:
            row["records"] = kept(row["records"])
        each_member(row, "dns_records", lambda each: f"<DNS:{json.dumps(kept(json.loads(each[5:-1])), sort_keys=True)}>")

    return level


def _without_empty_records(row: dict) -> None:
    each_member(row, "dns_records", lambda each: None if each == "<DNS:{}>" else each)


def _is_stopped(row: dict) -> bool:
    return row.get("enabled") is False


def _without_stop(row: dict) -> None:
    if _is_stopped(row):
        del row["enabled"]


def by_ports(match: str) -> str:
    """LXD's way to say who sends, or receives, in place of ours."""
    return ADDRESSES.sub(lambda found: f"{PORT[found[1]]} == @{found[2]}", match)


def _without_instance(row: dict) -> None:
    if "name" in row:
        row["name"] = INSTANCE.sub("INST1", row["name"])


def _without_default_route(row: dict) -> None:
    options = row.get("options", {})
    if "classless_static_route" in options:
        routes = options["classless_static_route"].replace(f",0.0.0.0/0,{options.get('router')}}}", "}")
        row["options"] = {**options, "classless_static_route": routes}


def _track_default(row: dict) -> None:
    if row.get("priority") in NIC_DEFAULTS and row["action"] == "allow":
        row["action"] = "allow-related"


DEVIATIONS = [
    Deviation(
        None,
        "The collection adds `overlay_*` keys to `external_ids` to identify the rows that it may purge or delete. LXD and Incus add "
        "their own keys to some rows.",
        _without_keys("external_ids", lambda key: key.startswith((OUR_MARKS, *THEIR_MARKS))),
    ),
    Deviation(
        "Logical_Router",
        "The collection sets `always_learn_from_arp_request` and `dynamic_neigh_routers` on every router, like LXD 6 and Incus but "
        "unlike LXD 5.0. Without those options, a router stores every neighbor whose ARP requests it receives.",
        _without_keys("options", lambda key: key in ("always_learn_from_arp_request", "dynamic_neigh_routers")),
    ),
    Deviation(
        "Logical_Switch",
        "LXD 5.0 and Incus add static NIC addresses to `exclude_ips`. The collection and LXD 6 leave static addresses out of "
        "`exclude_ips`, because the ports already record their addresses and concurrent NIC tasks would conflict when updating the list.",
        _without_fixed,
    ),
    Deviation(
        None,
        "LXD and Incus leave dangling references to deleted load balancers, ports and DNS rows. The collection updates rows in place and "
        "removes all references to a row that it deletes.",
        _without_dangling,
    ),
    Deviation(
        None,
        "The collection writes a single-address prefix without its length, like ovn-nbctl and LXD. Incus appends `/32` or `/128`.",
        _without_host_lengths,
    ),
    Deviation(
        "Logical_Switch_Port",
        "The collection creates the logical port of a tunnel together with the network. Incus creates the port, under another name, when "
        "a host becomes the network's active gateway.",
        lambda row: "-tunnel-" in row["name"],
        "incus",
    ),
    Deviation(
        "Load_Balancer",
        "If a forward lists no ports, the collection keeps an empty, unattached load balancer to store the forward's configuration. LXD "
        "and Incus create no load balancer for a forward without any target. Incus also creates no load balancer for a forward that has "
        "only a `target_address`.",
        lambda row: "vips" not in row,
    ),
    Deviation(
        "Load_Balancer",
        "Incus forwards a whole IP address to an instance with a NAT rule, which applies only to packets from the uplink. The collection "
        "adds a load balancer to the network's switch, so that instances in the same network can also use the forwarded address.",
        lambda row: row["name"].endswith("-default"),
        "incus",
    ),
    Deviation(
        "Copp",
        "The collection stores each uplink's configuration in a row of the `Copp` (control plane protection) table. OVN ignores the row, "
        "because it has no meters and nothing references it. LXD and Incus store uplinks in their own database.",
        lambda row: row["name"].startswith("overlay-uplink-") and "meters" not in row,
    ),
    Deviation(
        "Load_Balancer",
        # Upstream report: canonical/lxd#12814
        "On an uplink with `ovn_ingress_mode: l2proxy`, the collection sets `neighbor_responder` so that the router answers ARP and "
        "neighbor solicitations for the address of every forward and load balancer. By default, OVN does not answer for addresses "
        "outside the uplink's subnet.",
        _without_keys("options", lambda key: key == "neighbor_responder"),
    ),
    Deviation(
        None,
        "Where OVN supports them, the collection sets `mac_binding_age_threshold` on routers, `ct_flush` on load balancers that carry UDP, "
        "and `ovn-owned` on DNS rows with one address family. For IPv6 listen addresses outside the uplink's subnet, it sets `mcast_flood` "
        "on the router's uplink port.",
        _without_keys("options", lambda key: key in ("mac_binding_age_threshold", "ct_flush", "ovn-owned", "mcast_flood")),
    ),
    Deviation(
        None,
        "The collection sets `gateway_mtu_bypass` on the router's uplink port, so that multicast senders get no ICMP errors.",
        _without_keys("options", lambda key: key == "gateway_mtu_bypass"),
    ),
    Deviation(
        "Logical_Switch",
        "With multicast snooping, the collection sets the source addresses of IGMP and MLD queries. Without queries, memberships expire.",
        _without_keys("other_config", lambda key: key in ("mcast_eth_src", "mcast_ip4_src", "mcast_ip6_src")),
    ),
    Deviation(
        "Logical_Router_Port",
        "A router without an IPv6 uplink advertises itself with a low preference, so that an instance with several NICs prefers another.",
        _without_keys("ipv6_ra_configs", lambda key: key == "router_preference"),
    ),
    Deviation(
        "DHCP_Options",
        "The collection sends `dns.search` through DHCPv4 too, like Incus but unlike LXD.",
        _without_keys("options", lambda key: key == "domain_search_list"),
        "lxd",
    ),
    Deviation(
        "DHCP_Options",
        "The collection adds the default route to the static routes, because DHCP clients that get those ignore the router option.",
        _without_default_route,
    ),
    Deviation(
        "Port_Group",
        "LXD and Incus mistake an IP address in an ACL rule for an unknown ACL name and create unused port groups such as `lxd_acl0`. "
        "The collection does not create the unused port groups.",
        lambda row: STRAY.fullmatch(row["name"]),
    ),
    Deviation(
        "ACL",
        # Upstream report: lxc/incus#2851
        "If a NIC's default ACL action is `allow`, the collection writes the stateful OVN action `allow-related` so that replies are "
        "allowed too. LXD allows the traffic statelessly unless another rule is stateful, so replies can be blocked by the NIC's default "
        "action for the opposite direction.",
        _track_default,
    ),
    Deviation(
        "ACL",
        # Upstream report: lxc/incus#1423
        "ACL names and `@internal` list the NICs, and use IP addresses only for routed packets. LXD uses port "
        "groups, which miss senders on other chassis. Incus uses addresses, which an instance can change.",
        lambda row: row.update(match=by_ports(row["match"])),
    ),
    Deviation(
        None,
        "The collection creates reverse DNS (PTR) records for instances, like LXD 6 and Incus but unlike LXD 5.0.",
        _without_records(lambda name: name.endswith(".arpa")),
        "lxd",
    ),
    Deviation(
        None,
        "The collection also resolves each instance as `INSTANCE.NETWORK.ovn`, in its network and its peers.",
        _without_records(QUALIFIED_NAME.fullmatch),
    ),
    Deviation(
        "Logical_Switch_Port",
        "The collection keeps the port of a stopped instance, like LXD 6 and Incus, to preserve the NIC's addresses and configuration. "
        "LXD 5.0 deletes the port when the instance stops.",
        _is_stopped,
        "lxd",
    ),
    Deviation(
        "Logical_Switch",
        "The collection leaves the empty DNS row of a stopped instance attached to the switch. LXD 5.0 detaches the DNS row from the "
        "switch when the instance stops.",
        _without_empty_records,
        "lxd",
    ),
    Deviation(
        "Logical_Switch_Port",
        "No deviation: the recordings do not show what is false.",
        _without_stop,
        "incus",
    ),
    Deviation(
        "ACL",
        "No deviation: the recordings show the UUID of the instance in the names that rules are logged under.",
        _without_instance,
    ),
]


def level(tables: dict[str, list[dict]], daemon: str) -> dict[str, list[dict]]:
    """The tables without what is meant to differ, in an order that follows from what is left."""
    levelled = {table: [row for row in rows if not _level(table, row, daemon)] for table, rows in tables.items()}
    gone = {f"<{table}:{row['name']}>" for table, rows in tables.items() for row in rows if "name" in row and row not in levelled[table]}
    for row in (row for rows in levelled.values() for row in rows):
        _forget(row, gone)
    return {table: sorted(rows, key=lambda row: json.dumps(row, sort_keys=True)) for table, rows in levelled.items() if rows}


def _level(table: str, row: dict, daemon: str) -> bool:
    """Whether the whole row is left out."""
    mine = [each for each in DEVIATIONS if each.table in (None, table) and each.daemon in (None, daemon)]
    return any(each.level(row) for each in mine)


def _forget(row: dict, gone: set[str]) -> None:
    """Leave out references to rows that are left out."""
    for column, value in list(row.items()):
        if gone & set(map(str, value if isinstance(value, list) else [value])):
            each_member(row, column, lambda each: None if each in gone else each)
