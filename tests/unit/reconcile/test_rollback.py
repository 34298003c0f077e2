# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Rolling back a topology change restores its rows, and keeps later changes by others."""

from __future__ import annotations

import json
from pathlib import Path

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.errors import InvalidInput
from ansible_collections.overlay.ovn.plugins.module_utils.ovsdb import operations as op

WEB = {
    "switches": [
        {
            "name": "web",
            "other_config": {"subnet": "10.0.0.0/24"},
            "ports": [{"name": "web1", "addresses": ["00:16:3e:00:00:01 10.0.0.1"], "dhcpv4_options": "web"}, {"name": "web2"}],
        }
    ],
    "port_groups": [
        {
            "name": "servers",
            "ports": ["web1", "web2"],
            "acls": [{"direction": "to-lport", "priority": 1, "match": "outport == @servers", "action": "drop"}],
        }
    ],
    "dhcp_options": [
        {
            "name": "web",
            "cidr": "10.0.0.0/24",
            "options": {"server_id": "10.0.0.254", "server_mac": "00:16:3e:00:00:99", "lease_time": 3600},
        }
    ],
    "address_sets": [{"name": "office", "addresses": ["10.1.0.1", "10.1.0.2"]}],
}


@pytest.fixture
def undo(database, tmp_path):
    """Change the database of WEB, let others write, and roll the change back."""

    def run(document: dict, others=lambda: None, **options) -> dict:
        assert database.topology(document, backup=True, backup_dir=str(tmp_path), **options)["backup_file"]
        others()
        return database.topology({}, rollback="last", backup_dir=str(tmp_path))

    database.topology(WEB)
    return run


def test_references_from_remaining_rows_are_restored(database, undo):
    before = database.dump()
    undo({"switches": [{"name": "web", "ports": [{"name": "web1", "state": "absent"}]}]})
    undo({"dhcp_options": [{"name": "web", "state": "absent"}]})
    assert database.dump() == before
    assert len(database.row("Port_Group")["ports"]) == 2 and database.row("Logical_Switch_Port", name="web1")["dhcpv4_options"]


def test_a_route_is_restored_with_its_session_and_a_gateway_with_its_name(database, undo):
    session = {"logical_port": "out", "dst_ip": "198.18.0.2"}
    port = {"name": "out", "mac": "00:16:3e:00:01:01", "networks": ["198.18.0.1/24"], "gateway_chassis": [{"chassis_name": "host1"}]}
    route = {"ip_prefix": "0.0.0.0/0", "nexthop": "198.18.0.2", "output_port": "out", "bfd": session}
    database.topology({"bfd": [session], "routers": [{"name": "r1", "static_routes": [route], "ports": [port]}]})
    before = database.dump()
    gateway = {"chassis_name": "host1", "state": "absent"}
    undo(
        {
            "bfd": [{**session, "state": "absent"}],
            "routers": [
                {"name": "r1", "static_routes": [{**route, "state": "absent"}], "ports": [{"name": "out", "gateway_chassis": [gateway]}]}
            ],
        }
    )
    assert database.dump() == before


def test_a_restored_row_rejoins_a_group_that_still_references_it(database, undo):
    """Earlier releases left such dangling references. The server crashes if one becomes valid without being rewritten."""
    port = database.row("Logical_Switch_Port", name="web1")["_uuid"]

    def others() -> None:
        database.topology(WEB)
        database.write(
            op.update("Port_Group", [], {"external_ids": ["map", [["note", "x"]]]}),
            op.delete("Logical_Switch_Port", [op.by_uuid(port)]),
            op.mutate("Logical_Switch", [], [["ports", "delete", ["uuid", port]]]),
        )
        assert [each[3] for each in database.holes()] == [port]

    undo({"switches": [{"name": "web", "ports": [{"name": "web1", "state": "absent"}]}]}, others)
    assert port in database.row("Port_Group")["ports"] and database.holes() == []


def test_members_that_others_added_since_are_kept(database, undo):
    def others() -> None:
        database.write(op.mutate("Address_Set", [], [["addresses", "insert", "10.1.0.9"]]))

    undo({"address_sets": [{"name": "office", "addresses": ["10.1.0.2", "10.1.0.3"]}]}, others)
    assert database.row("Address_Set")["addresses"] == {"10.1.0.1", "10.1.0.2", "10.1.0.9"}


def test_rows_that_others_deleted_since_are_not_recreated(database, undo):
    def others() -> None:
        database.topology({"switches": [{"name": "web", "state": "absent"}]})

    ports = [{"name": "web3"}, {"name": "web2", "state": "absent"}]
    undo(
        {
            "switches": [{"name": "web", "other_config": {"subnet": "10.0.0.0/25"}, "ports": ports}],
            "port_groups": [{"name": "servers", "ports": ["web1"]}],
        },
        others,
    )
    assert database.count("Logical_Switch") == 0 == database.count("Logical_Switch_Port")
    assert database.row("Port_Group")["ports"] == frozenset()


def test_an_owner_key_is_removed_with_the_change_that_added_it(database, undo):
    database.insert("Logical_Switch", name="theirs")
    before = database.dump()
    undo({"switches": [{"name": "theirs"}]}, adopt=True)
    assert database.dump() == before


def test_a_change_that_others_depend_on_is_not_rolled_back(database, undo):
    """Rules reference a port group by name. An address set has a strong reference, so the server would reject its deletion."""

    def others() -> None:
        database.topology(
            {
                "routers": [
                    {
                        "name": "r1",
                        "nat": [{"type": "snat", "external_ip": "198.18.0.1", "logical_ip": "10.0.0.0/24", "allowed_ext_ips": "guests"}],
                    }
                ]
            }
        )

    with pytest.raises(InvalidInput, match="Address_Set guests is in use by NAT"):
        undo({"address_sets": [{"name": "guests", "addresses": ["10.2.0.1"]}]}, others)
    assert database.row("Address_Set", name="guests")


def test_rollback_data_is_a_topology(database, tmp_path):
    database.topology(WEB)
    before = database.dump()
    done = database.topology(
        {"switches": [{"name": "web", "state": "absent"}]}, backup=True, backup_dir=str(tmp_path), return_previous=True
    )
    assert json.loads(Path(done["backup_file"]).read_text())["document"] == done["previous"]
    database.topology(done["previous"])
    assert database.dump() == before


def test_a_rollback_can_be_rolled_back(database, undo, tmp_path):
    document = {"switches": [{"name": "web", "ports": [{"name": "web2"}]}], "port_groups": [{"name": "servers"}]}
    database.topology(document, state="replaced", backup=True, backup_dir=str(tmp_path))
    changed = database.dump()
    for dummy in range(2):
        database.topology({}, rollback="last", backup=True, backup_dir=str(tmp_path))
    assert database.dump() == changed


def test_networks_and_topologies_have_separate_histories(database, tmp_path):
    (tmp_path / "2026-12-21T11-30-05-301174Z.json").write_text("{}")
    with pytest.raises(InvalidInput, match="rollback: .* is empty"):
        database.topology({}, rollback="last", backup_dir=str(tmp_path))


@pytest.mark.parametrize(
    "document, message",
    [
        ({"Logical_Switch": [{"name": "web"}]}, r"topology\.Logical_Switch\[0\]\.uuid: is required"),
        ({"port_groups": [{"name": "g", "ports": {"p": "gone"}}]}, r"ports: 'p': 'gone' is not a valid state"),
        ({"port_groups": [{"name": "g", "ports": {"p": "present"}}]}, r"ports: there is no Logical_Switch_Port p"),
    ],
    ids=["a row without its UUID", "no state", "no such member"],
)
def test_input_that_only_rollback_data_contains_is_validated(database, document, message):
    with pytest.raises(InvalidInput, match=message):
        database.topology(document)


def test_rows_that_others_now_reference_are_kept(database, undo):
    """Without the set, OVN would ignore their rule and let packets pass."""
    rule = {"direction": "to-lport", "priority": 9, "match": "ip4.src == $blocked", "action": "drop"}
    with pytest.raises(InvalidInput, match="Address_Set blocked .* ACL"):
        undo(
            {"address_sets": [{"name": "blocked", "addresses": ["10.2.0.1"]}]},
            others=lambda: database.topology({"switches": [{"name": "web", "acls": [rule]}]}),
        )
    assert database.count("Address_Set") == 2


def test_a_reference_that_dangled_before_the_change_dangles_again(database, undo):
    route = {"ip_prefix": "0.0.0.0/0", "nexthop": "198.18.0.2", "output_port": "p"}
    change = {"routers": [{"name": "r1", "ports": [{"name": "p", "mac": "00:16:3e:00:01:01", "networks": ["198.18.0.1/24"]}]}]}
    database.topology({"routers": [{"name": "r1", "static_routes": [route]}]})
    before = database.dump()
    assert "output_port" in undo(change)["warnings"][0]
    assert database.dump() == before
    database.topology(database.topology(change, return_previous=True)["previous"])
    assert database.dump() == before
    with pytest.raises(InvalidInput, match="10.9.0.0/16") as caught:
        undo(
            change,
            others=lambda: database.topology({"routers": [{"name": "r1", "static_routes": [{**route, "ip_prefix": "10.9.0.0/16"}]}]}),
        )
    assert len(caught.value.faults) == 1
