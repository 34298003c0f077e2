# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""A network that LXD or Incus made can be taken over: its rows stay, and only what is meant to differ changes."""

from __future__ import annotations

import json

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.apply import TaskOptions
from ansible_collections.overlay.ovn.plugins.module_utils.errors import InvalidInput
from ansible_collections.overlay.ovn.plugins.module_utils.network.document.compiler import DocumentChange
from ansible_collections.overlay.ovn.plugins.module_utils.tasks.document.change import run_change

from ..support.recorded import insertions
from ..unit.health.conftest import run
from .cases import cases
from .commands.document import DEFAULTS
from .deviations import by_ports
from .guards import unguarded
from .hushed import unhushed
from .listener_rows import in_lxd_layout
from .names import acl_groups, address_sets
from .replay import Replay
from .test_cases import parameters, replay_of, rows
from .unscoped import unscoped

# What takes part: networks, their NICs with fixed addresses, ACLs, address sets, forwards, peers.
TAKEN = ("10-fixed", "10-fixed-nat", "11-ipv4only", "14-dhcp6stateful", "15-dnsdomain", "40-forward", "41-forward-ports",
         "43-loadbalancer", "45-peer", "51-nic-static", "32-acl-two", "36-acl-stateless", "37-address-set", "52-nic-acls-nodefaults")
CASES = [(daemon, case) for daemon in ("lxd", "incus") for case in cases(daemon) if case.path.stem in TAKEN]
# Columns in which the deviations are, beside the marks.
DEVIATING = {
    "Logical_Router": {"options"},
    "Logical_Switch": {"other_config", "acls"},
    "Logical_Switch_Port": {"options"},
    "DNS": {"records", "options"},
    "HA_Chassis": {"priority"},
    "Load_Balancer": {"options"},
    # The rules themselves are compared.
    "Port_Group": {"acls"},
}
# Rows that only remember are without these.
REMEMBERING = {"Load_Balancer": "vips", "Copp": "meters"}


def taken_over(replay: Replay, daemon: str, theirs: dict[str, list[dict]]) -> Replay:
    """The same entries, with the names and the MACs that the daemon's rows have; ACLs without rows are left out."""
    acls = dict(zip(replay.acls_written(), acl_groups(daemon, theirs)))
    replay.entries = {address: entry for address, entry in replay.entries.items() if address[0] != "network_acls" or entry["name"] in acls}
    for (kind, _identity), entry in replay.entries.items():
        if kind == "networks":
            number = entry["name"].removeprefix("net")
            entry.update(base_name=f"{daemon}-NET{number}", bridge_hwaddr=f"00:16:3e:00:00:0{number}")
        if kind == "network_nics":
            entry.update(base_name=f"{daemon}-NET1", instance_id="INST1")
        if kind == "network_acls":
            entry.update(base_name=acls[entry["name"]])
        if kind == "network_address_sets":
            entry.update(base_name=address_sets(theirs)[0])
    return replay


@pytest.mark.parametrize(("daemon", "case"), CASES, ids=[f"{daemon}-{case.path.stem}" for daemon, case in CASES])
def test_taking_over_changes_only_what_is_meant_to_differ(daemon, case, northbound, monkeypatch):
    phases = case.document["phases"]
    phase = next(name for name in ("b-mutual", "b-started", "setup") if name in phases)
    replay = replay_of(daemon)
    for name, recording in phases.items():
        for command in recording["commands"]:
            replay.run(command)
        if name == phase:
            break
    northbound.session().commit(insertions(northbound.session().schema, _with_real_eui64(phases[phase]["northbound"])))
    before = rows(northbound)
    for port in before["Logical_Switch_Port"]:
        if port["dynamic_addresses"]:  # a deviation: exactly the addresses that OVN assigned replace the keyword dynamic
            port["addresses"] = frozenset([port["dynamic_addresses"]])
    params = {**parameters(northbound), "wait": "none"}
    change = taken_over(replay, daemon, phases[phase]["northbound"]).change()
    planned, _compiled = run_change(TaskOptions.of(params, True), change, adopt=True)
    if planned.get("format_changes"):
        with pytest.raises(InvalidInput, match="OVN_ACCEPT_FORMAT"):
            run_change(TaskOptions.of(params, False), change, adopt=True)
        monkeypatch.setenv("OVN_ACCEPT_FORMAT", "9")
    done, _compiled = run_change(TaskOptions.of(params, False), change, adopt=True)
    assert planned["diff"] == done["diff"]
    after = _without_default_targets(unscoped(unhushed(unguarded(in_lxd_layout(rows(northbound))))))
    assert "\n".join(_differences(before, _without_mtu_bypass(after))) == ""
    assert not run_change(TaskOptions.of(params, True), change, adopt=True)[0]["changed"]


def test_taking_over_from_incus_replaces_arp_proxy_by_default(northbound, monkeypatch):
    monkeypatch.setenv("OVN_ACCEPT_FORMAT", "9")
    phases = next(case for case in cases("incus") if case.path.stem == "51-nic-static").document["phases"]
    replay, theirs = replay_of("incus"), phases["b-started"]["northbound"]
    for name in list(phases)[: list(phases).index("b-started") + 1]:
        for command in phases[name]["commands"]:
            replay.run(command)
    del replay.get("networks", "net1")["l2proxy"]
    northbound.session().commit(insertions(northbound.session().schema, _with_real_eui64(theirs)))
    proxied = _proxied(rows(northbound))
    options = TaskOptions.of({**parameters(northbound), "wait": "none"}, False)
    done, _compiled = run_change(options, taken_over(replay, "incus", theirs).change(), adopt=True)
    after = rows(northbound)
    assert proxied and {row["external_ip"] for row in after["NAT"] if row["type"] == "dnat_and_snat"} == proxied
    assert not _proxied(after) and "l2proxy" not in str(done.get("format_changes"))


@pytest.mark.parametrize("daemon", ["lxd", "incus"])
def test_taking_over_lists_and_ends_stateless_dhcpv6_by_default(daemon, northbound, monkeypatch):
    monkeypatch.setenv("OVN_ACCEPT_FORMAT", "9")
    monkeypatch.delitem(DEFAULTS, "networks")
    phases = next(case for case in cases(daemon) if case.path.stem == "51-nic-static").document["phases"]
    replay, theirs = replay_of(daemon), phases["b-started"]["northbound"]
    for name in list(phases)[: list(phases).index("b-started") + 1]:
        for command in phases[name]["commands"]:
            replay.run(command)
    # A static IPv6 address needs stateful DHCPv6 in LXD.
    replay.get("networks", "net1").pop("ipv6_dhcp_stateful", None)
    for entry in replay.of("network_nics").values():
        entry.pop("ipv6_address", None)
    northbound.session().commit(insertions(northbound.session().schema, _with_real_eui64(theirs)))
    before = rows(northbound)
    options = TaskOptions.of({**parameters(northbound), "wait": "none"}, False)
    change = taken_over(replay, daemon, theirs).change()
    done, _compiled = run_change(options, change, adopt=True)
    after = rows(northbound)
    assert all(each in str(done["format_changes"]) for each in ("ipv6_dhcp: true", "dns_mode: none"))
    assert [any(row["dhcpv6_options"] for row in each["Logical_Switch_Port"]) for each in (before, after)] == [True, False]
    assert len(after["DHCP_Options"]) == len(before["DHCP_Options"])
    assert not run_change(options, change, adopt=True)[0]["changed"]
    info = run("networks_info", nb_connection=[northbound.endpoint], strangers=True)
    assert info["drift"] == [] and "DHCP_Options" not in str(info["strangers"])
    run_change(options, DocumentChange(absent=change.present))
    assert rows(northbound)["DHCP_Options"] == []


def _proxied(tables: dict) -> set[str]:
    return {word.partition("/")[0] for row in tables["Logical_Switch_Port"] for word in row["options"].get("arp_proxy", "").split()}


def _with_real_eui64(tables: dict) -> dict:
    """Replace the placeholder in each dynamic IPv6 address with the interface identifier of the port's MAC address."""
    text = json.dumps(tables)
    for port in tables["Logical_Switch_Port"]:
        if assigned := port.get("dynamic_addresses"):
            assert assigned.startswith("00:16:3e:00:00:50 ")
            text = text.replace(assigned.rpartition(":")[2], "216:3eff:fe00:50")
    return json.loads(text)


def _without_default_targets(tables: dict) -> dict:
    """Remove the load balancers that accompany the NAT rules of Incus forwards (a deviation)."""
    added = {row["_uuid"] for row in tables["Load_Balancer"] if row["name"].endswith("-default")}
    return {**tables, "Load_Balancer": [row for row in tables["Load_Balancer"] if row["_uuid"] not in added],
            "Logical_Switch": [{**row, "load_balancer": row["load_balancer"] - added} for row in tables["Logical_Switch"]]}


def _without_mtu_bypass(tables: dict) -> dict:
    """Remove the option that exempts multicast from the MTU check of router ports (a deviation)."""
    ports = [{**row, "options": {key: value for key, value in row["options"].items() if key != "gateway_mtu_bypass"}}
             for row in tables["Logical_Router_Port"]]
    return {**tables, "Logical_Router_Port": ports}


def _differences(before: dict, after: dict) -> list[str]:
    """Rows that came or went, and columns that changed but for marks and deviations."""
    found = []
    for table in before:
        old, new = ({row["_uuid"]: row for row in state[table]} for state in (before, after))
        if table == "ACL":
            _leave_out_rewritten(old, new)
        found += [f"{table} {_words(old[uuid])} is gone" for uuid in old.keys() - new.keys()]
        found += [f"{table} {_words(new[uuid])} is new" for uuid in new.keys() - old.keys() if not _only_remembers(table, new[uuid])]
        meant = DEVIATING.get(table, set()) | {"external_ids"}
        for uuid in old.keys() & new.keys():
            changed = {name for name in old[uuid] if old[uuid][name] != new[uuid][name]} - meant
            found += [f"{table} {_words(old[uuid])}: {name} {old[uuid][name]} -> {new[uuid][name]}" for name in sorted(changed)]
    return sorted(found)


def _leave_out_rewritten(old: dict, new: dict) -> None:
    """Rules that went, and came in our form (a deviation)."""
    came = {(rule["direction"], rule["priority"], by_ports(rule["match"]), rule["action"]): uuid for uuid, rule in new.items() if uuid not in old}
    for uuid in old.keys() - new.keys():
        rule = old[uuid]
        twin = came.get((rule["direction"], rule["priority"], rule["match"], rule["action"]))
        if twin:
            del old[uuid], new[twin]


def _only_remembers(table: str, row: dict) -> bool:
    """The empty load balancer that remembers a forward without one, and what remembers an uplink (deviations)."""
    return table in REMEMBERING and not row[REMEMBERING[table]]


def _words(row: dict) -> str:
    return next((str(row[name]) for name in ("name", "match", "ip_prefix", "logical_ip", "cidr") if row.get(name)), row["_uuid"])
