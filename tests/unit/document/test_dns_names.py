# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which names a network resolves after each kind of change. tests/unit/traffic/test_names.py sends the queries."""

from __future__ import annotations

import uuid
from pathlib import Path

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.errors import InvalidInput
from ansible_collections.overlay.ovn.plugins.module_utils.model.stored_format import ACCEPT_FORMAT
from ansible_collections.overlay.ovn.plugins.module_utils.ovsdb import operations as op
from ansible_collections.overlay.ovn.plugins.module_utils.ovsdb.session import Session
from ansible_collections.overlay.ovn.plugins.module_utils.tasks import network_zone
from ansible_collections.overlay.ovn.plugins.module_utils.tasks.document import recollection

from ...support.steps import four_steps
from .conftest import UPLINK, Site, network, nic
from .test_format_update import make_older

DB1, APP1 = "10.10.2.11 fd42:10:2::11", "10.10.1.11 fd42:10:1::11"
ISOLATED = {"network": "none", "ipv4_nat": None, "ipv6_nat": None}
IPV4_ONLY = {"ipv6_address": "none", "ipv6_dhcp_stateful": None}


def peering(one: str, two: str, **options: object) -> dict:
    return {"network": one, "target_network": two, **options}


def forward(address: str, *names: str, **options: object) -> dict:
    return {"network": "net2", "listen_address": address, "dns_names": list(names), **options}


@pytest.fixture
def peered(site: Site) -> Site:
    """Return a site in which net1 and net3 are peers of net2."""
    site.apply(
        {
            "uplinks": [UPLINK],
            "networks": [network("net1", 1), network("net2", 2), network("net3", 3, **ISOLATED)],
            "network_peers": [peering("net1", "net2"), peering("net3", "net2")],
            "network_nics": [nic("app1", 11), nic("db1", 11, "net2")],
        }
    )
    return site


def records(site: Site, name: str) -> dict[str, str]:
    """Return the records of a network's switch, and assert that each name is in one row."""
    rows = site.rows("DNS")["DNS"]
    pairs = [pair for each in site.row("Logical_Switch", f"overlay-{name}-ls-int")["dns_records"] for pair in rows[each]["records"].items()]
    assert len(pairs) == len(dict(pairs))
    return dict(pairs)


def names(site: Site, name: str) -> dict[str, str]:
    return {key: value for key, value in records(site, name).items() if not key.endswith(".arpa")}


def change(site: Site, **document: list[dict]) -> None:
    """Apply a change, and assert that it leaves no drift and no row that no switch uses."""
    four_steps(site.apply, document=document)
    info, rows = site.info(strangers=True), site.rows("DNS", "Logical_Switch")
    assert info["drift"] == info["format_updates"] == info["findings"] == info["strangers"] == []
    assert rows["DNS"].keys() == {each for switch in rows["Logical_Switch"].values() for each in switch["dns_records"]}


def refused(site: Site, **document: list[dict]) -> tuple[str, str]:
    """Return the path and the message of the only error."""
    before = site.rows()
    with pytest.raises(InvalidInput) as caught:
        site.apply(document)
    assert site.rows() == before
    (fault,) = caught.value.faults
    return fault.path, fault.message


def add_custom_row(site: Site, name: str, record: str) -> None:
    made = str(uuid.uuid4())
    row = {"records": ["map", [[record, "10.10.9.9"]]], "external_ids": ["map", [["overlay_name", "aliases"]]]}
    link = op.mutate("Logical_Switch", [["name", "==", f"overlay-{name}-ls-int"]], [["dns_records", "insert", ["uuid", made]]])
    site.write([op.insert("DNS", made, row), link])


def test_only_qualified_names_cross_a_peering_and_only_one(peered):
    assert names(peered, "net1") == {"app1.ovn": APP1, "app1.net1.ovn": APP1, "db1.net2.ovn": DB1}
    assert names(peered, "net2") == {"db1.ovn": DB1, "db1.net2.ovn": DB1, "app1.net1.ovn": APP1}
    assert list(names(peered, "net3")) == ["db1.net2.ovn"]
    assert [records(peered, each)["11.2.10.10.in-addr.arpa"] for each in ("net1", "net2")] == ["db1.net2.ovn", "db1.ovn"]


def test_names_follow_their_nics(peered):
    change(peered, network_nics=[nic("db1", 12, "net2", dns_names=["PG", "pg"]), {"network": "net2", "instance": "DB2"}])
    seen = names(peered, "net1")
    assert seen["db1.net2.ovn"] == seen["pg.net2.ovn"] == names(peered, "net2")["pg.ovn"] == "10.10.2.12 fd42:10:2::12"
    assert seen["db2.net2.ovn"].startswith("10.10.2.2 ") and "pg.ovn" not in seen
    assert "pg" not in str([value for each in ("net1", "net2") for value in records(peered, each).values()])
    change(peered, network_nics=[nic("db1", 12, "net2"), {"network": "net2", "instance": "DB2", "dns_names": ["pg"]}])
    assert names(peered, "net1")["pg.net2.ovn"] == seen["db2.net2.ovn"]
    change(peered, network_nics=[nic("db1", 12, "net2", enabled=False), {"network": "net2", "instance": "DB2", "state": "absent"}])
    assert records(peered, "net3") == {}


def test_a_nested_nic_has_only_its_dns_names_in_a_peer(peered):
    change(peered, network_nics=[nic("db1", 12, "net2", name="eth1", nested="eth0", vlan=5, dns_names=["inner"])])
    assert [names(peered, "net1")[f"{each}.net2.ovn"] for each in ("db1", "inner")] == [DB1, "10.10.2.12 fd42:10:2::12"]


def test_names_follow_a_new_subnet(peered):
    change(peered, network_nics=[{"network": "net2", "instance": "db1", "dns_names": ["pg"]}])
    change(peered, networks=[network("net2", 7)])
    assert names(peered, "net1")["pg.net2.ovn"].startswith("10.10.7.2 fd42:10:7:")
    assert not any(".2.10.10." in name for name in records(peered, "net1"))


def test_the_client_decides_on_ip_versions_and_mapped_addresses(peered):
    change(peered, networks=[network("net3", 3, **ISOLATED, **IPV4_ONLY, dns_ipv4_mapped=False)])
    assert records(peered, "net3") == {"db1.net2.ovn": "10.10.2.11", "11.2.10.10.in-addr.arpa": "db1.net2.ovn"}
    change(peered, networks=[network("net3", 3, **ISOLATED, **IPV4_ONLY, dns_ipv4_mapped=True)])
    assert [names(peered, each)["db1.net2.ovn"] for each in ("net1", "net3")] == [DB1, "10.10.2.11 ::ffff:10.10.2.11"]


def test_peers_with_the_same_needs_share_a_row(peered):
    change(peered, networks=[network("net3", 3)])
    assert sum("db1.net2.ovn" in row["records"] for row in peered.rows("DNS")["DNS"].values()) == 2
    change(peered, network_peers=[peering("net1", "net2", state="absent")])
    assert ["db1.net2.ovn" in names(peered, each) for each in ("net1", "net3")] == [False, True]
    assert "app1.net1.ovn" not in names(peered, "net2")
    peered.apply({"networks": [{"name": "net2", "state": "absent"}]}, force=True)
    assert len(peered.rows("DNS")["DNS"]) == 1 and peered.info()["drift"] == []


def test_dns_mode_none_neither_gives_nor_gets_names(peered):
    change(peered, networks=[network("net1", 1, dns_mode="none")])
    assert not peered.row("Logical_Switch", "overlay-net1-ls-int")["dns_records"] and "app1.net1.ovn" not in names(peered, "net2")
    assert refused(peered, network_nics=[nic("app1", 11, dns_names=["api"])])[0] == "network_nics[0].dns_names"
    change(peered, networks=[network("net1", 1)], network_nics=[nic("app1", 11, dns_names=["api"])])
    assert names(peered, "net1")["db1.net2.ovn"] == DB1
    assert "NIC net1 app1 eth0" in refused(peered, networks=[network("net1", 1, dns_mode="none")])[0]


def test_listen_addresses_have_names(peered):
    balancer = {"network": "net2", "listen_address": "fd42:10:2::200", "dns_names": ["pg"]}
    change(peered, networks=[network("net3", 3, **ISOLATED, dns_ipv4_mapped=False)])
    change(peered, network_forwards=[forward("10.10.2.200", "pg"), forward("0.0.0.0", "www")], network_load_balancers=[balancer])
    both, own = "10.10.2.200 fd42:10:2::200", names(peered, "net2")
    assert (own["pg.ovn"], own["pg.net2.ovn"]) == (both, both) and own["www.ovn"].startswith("198.18.2.")
    assert names(peered, "net1")["www.net2.ovn"] == own["www.ovn"]
    assert names(peered, "net3") == {"db1.net2.ovn": DB1, "pg.net2.ovn": both}
    change(peered, network_forwards=[forward("10.10.2.200", state="absent"), forward("10.10.2.201", "pg"), forward("0.0.0.0")])
    assert names(peered, "net1")["pg.net2.ovn"].startswith("10.10.2.201 ") and "www.ovn" not in names(peered, "net2")
    change(peered, network_forwards=[forward("10.10.2.201")], network_load_balancers=[{**balancer, "state": "absent"}])
    assert "pg" not in str(peered.rows("DNS"))


def test_a_zone_lists_dns_names_without_pointers(peered, tmp_path):
    def zone(name: str, **options: object) -> str:
        arguments = {"name": name, "path": str(tmp_path / name), "dns_nameservers": ["ns.example"], **options}
        network_zone.run_network_zone(peered._params(network_zone.ARGUMENTS, arguments), False)
        return (tmp_path / name).read_text()

    change(
        peered,
        networks=[network("net2", 2, dns_zone_forward=["db.example"], dns_zone_reverse_ipv4="2.10.10.in-addr.arpa")],
        network_nics=[nic("db1", 11, "net2", dns_names=["primary"])],
        network_forwards=[forward("10.10.2.200", "pg"), forward("198.18.2.9", "www")],
    )
    lines = [
        f"{label}.db.example. 300 IN A {address}"
        for label, address in (("primary", "10.10.2.11"), ("pg", "10.10.2.200"), ("www", "198.18.2.9"))
    ]
    assert [each in zone("db.example") for each in lines] == [True, True, True]
    assert [each in zone("db.example", network_nat=False) for each in lines] == [False, False, True]
    assert [line.split()[-1] for line in zone("2.10.10.in-addr.arpa").splitlines() if "PTR" in line] == [
        "net2.gw.db.example.",
        "db1.db.example.",
    ]


def test_renaming_a_network_announces_and_changes_its_names(peered):
    change(peered, network_forwards=[forward("10.10.2.200", "pg")])
    renamed = [network("data", 2, renamed_from="net2")]
    assert any("*.net2.ovn to *.data.ovn" in each for each in peered.apply({"networks": renamed}, check=True)["warnings"])
    change(peered, networks=renamed)
    assert {"db1.data.ovn", "pg.data.ovn"} <= names(peered, "net1").keys() & names(peered, "net2").keys()
    assert "net2.ovn" not in str(peered.rows("DNS")) and not peered.apply({"networks": renamed}).get("warnings")


@pytest.mark.parametrize("label", ["pg.net2", "pg.", "", "-pg", "p g", "x" * 64])
def test_a_name_is_one_label(peered, label):
    assert refused(peered, network_forwards=[forward("10.10.2.200", "pg", label)])[0] == "network_forwards[0].dns_names[1]"


PG = {"network_forwards": [forward("10.10.2.200", "pg")]}
DB2 = {"network_nics": [nic("db2", 12, "net2")]}
DOTTED = {"network_nics": [nic("db2.net2", 12)]}
DUPLICATES = {
    "an instance and a forward": (PG, {"network_nics": [nic("PG", 12, "net2")]}),
    "a NIC and a forward": (PG, {"network_nics": [nic("db2", 12, "net2", dns_names=["pg"])]}),
    "one IP version": (PG, {"network_load_balancers": [forward("10.10.2.201", "Pg")]}),
    "a dotted instance in a peer": (DB2, DOTTED),
    "a dotted instance in the network": (DB2, {"network_nics": [nic("db2.net2", 13, "net2")]}),
    "the domain of a NIC": (DB2, {"network_nics": [nic("db2", 12, dns_domain="net2.ovn")]}),
    "the domain of a network": (
        {"network_nics": [nic("app1", 12, "net2")]},
        {"networks": [network("net1", 1, dns_domain="net2.ovn")]},
    ),
    "a forward and a dotted instance": (PG, {"network_nics": [nic("pg.net2", 12)]}),
    "two peers": (
        {"network_nics": [nic("x.a", 12)]},
        {
            "networks": [network("a.net1", 4)],
            "network_peers": [peering("a.net1", "net2")],
            "network_nics": [{"network": "a.net1", "instance": "x"}],
        },
    ),
}


@pytest.mark.parametrize("order", [1, -1], ids=["forwards", "backwards"])
@pytest.mark.parametrize("case", DUPLICATES)
def test_a_duplicate_is_refused_in_either_order(peered, case, order):
    first, second = DUPLICATES[case][::order]
    assert not peered.apply(first).get("warnings")
    path, message = refused(peered, **second)
    assert path.partition("[")[0] in second and "is the DNS name of both" in message


def test_a_peering_or_a_new_name_of_a_network_cannot_create_a_duplicate(peered):
    change(peered, network_nics=[nic("app1.net1", 11, "net3"), nic("db1.data", 12, "net3")])
    assert refused(peered, network_peers=[peering("net1", "net3")])[0] == "network_peers[0].target_network"
    assert refused(peered, networks=[network("data", 2, renamed_from="net2")])[0] == "networks[0].name"
    assert "*.net1.ovn" in refused(peered, networks=[network("NET1", 4)], network_peers=[peering("NET1", "net2")])[1]


def test_networks_can_use_the_same_names(peered):
    change(
        peered,
        networks=[network("net1", 1, dns_domain="net1.ovn")],
        network_nics=[nic("db1", 12, dns_names=["pg"]), nic("db1", 11, "net2", dns_names=["pg"])],
    )
    assert [names(peered, "net1")[f"pg.{each}.ovn"] for each in ("net1", "net2")] == ["10.10.1.12 fd42:10:1::12", DB1]


def test_a_name_of_a_custom_row_is_refused(peered):
    add_custom_row(peered, "net2", "pg.ovn")
    path, message = refused(peered, **PG)
    assert path == "network_forwards[0].dns_names" and "DNS row aliases" in message


def restore_duplicate(site: Site, directory: Path) -> dict:
    """Create a duplicate by rolling back the deletion of a NIC, and return the result of the rollback."""
    site.apply(DB2)
    deletion = site.apply(DB2, state="absent", backup=True, backup_dir=str(directory))
    site.apply(DOTTED)
    return site.apply({}, rollback=deletion["backup_file"], backup_dir=str(directory))


def test_a_rollback_restores_the_names(peered, tmp_path):
    before = peered.rows()
    done = peered.apply({**PG, "network_peers": [peering("net1", "net2", state="absent")]}, backup=True, backup_dir=str(tmp_path))
    assert peered.apply({}, rollback=done["backup_file"], backup_dir=str(tmp_path))["changed"] and peered.rows() == before


def test_a_duplicate_blocks_neither_a_rollback_nor_a_move(peered, tmp_path):
    assert "db2.net2.ovn" in str(restore_duplicate(peered, tmp_path)["warnings"])
    moved = {"network_nics": [nic("db2", 12, "net2", requested_chassis="other")]}
    assert peered.apply(moved, strict=True)["changed"] and peered.apply(DOTTED, state="absent")["changed"]


def test_the_format_update_adds_the_names_and_lists_duplicates(peered, database, monkeypatch, tmp_path):
    restore_duplicate(peered, tmp_path)
    expected = peered.rows("DNS")["DNS"]
    for key, row in expected.items():
        is_shared = "overlay_derived" in row["external_ids"]
        database.nbctl(*(("destroy", "DNS", key) if is_shared else ("remove", "DNS", key, "records", "db1.net2.ovn", "app1.net1.ovn")))
    database.nbctl("remove", "Logical_Switch", "overlay-net1-ls-int", "external_ids", "overlay_irregular_names")
    database.nbctl("remove", "Logical_Switch", "overlay-net3-ls-int", "external_ids", "overlay_name_audiences")
    make_older(database)
    add_custom_row(peered, "net3", "db1.net2.ovn")
    assert peered.info()["drift"] == []
    lines = [line for line in peered.apply({}, check=True, refresh=True)["format_changes"] if "DNS name" in line]
    assert len(lines) == 2 and "db2.net2.ovn" in lines[0] and "DNS row aliases" in lines[1]
    monkeypatch.setenv(ACCEPT_FORMAT, "9")
    peered.apply({}, refresh=True)
    assert {key: row for key, row in peered.rows("DNS")["DNS"].items() if key in expected} == expected


def test_a_reverse_zone_keeps_answering_in_the_peers(peered):
    change(peered, networks=[network("net2", 2, dns_zone_reverse_ipv4="2.10.10.in-addr.arpa")])
    assert [name.split(".")[-2] for name in records(peered, "net3") if name.endswith(".arpa")] == ["ip6"]
    assert "11.2.10.10.in-addr.arpa" not in records(peered, "net1") and names(peered, "net1")["db1.net2.ovn"] == DB1


def test_the_format_update_lists_hidden_pointer_records(peered, database):
    def listed(*networks: dict) -> list[str]:
        return [line for line in peered.apply({"networks": list(networks)}, check=True)["format_changes"] if "PTR" in line]

    make_older(database)
    (line,) = listed(network("net1", 1))
    assert "peers of net1, net2," in line
    zones = {"dns_zone_reverse_ipv4": "10.in-addr.arpa", "dns_zone_reverse_ipv6": "2.4.d.f.ip6.arpa"}
    assert listed(network("net1", 1, **zones), network("net2", 2, **zones)) == []


def test_the_shared_rows_follow_an_upgrade_of_ovn(peered, monkeypatch):
    unsupported_keys = recollection.unsupported_keys
    if "ovn-owned" in unsupported_keys(peered.server.session()):
        pytest.skip("requires OVN 24.03")
    with monkeypatch.context() as earlier:
        earlier.setattr(recollection, "unsupported_keys", lambda database: unsupported_keys(database) | {"ovn-owned"})
        peered.apply(PG)
    assert names(peered, "net3")["pg.net2.ovn"] == "10.10.2.200 ::ffff:10.10.2.200" and peered.info()["drift"] == []
    assert not peered.apply({}, refresh=True).get("warnings")
    assert names(peered, "net3")["pg.net2.ovn"] == "10.10.2.200"
    assert all(row["options"] == {"ovn-owned": "true"} for row in peered.rows("DNS")["DNS"].values() if "pg.net2.ovn" in row["records"])


def test_a_changed_or_detached_row_is_drift(peered, database):
    before = peered.rows()
    key = next(key for key, row in before["DNS"].items() if row["records"].get("11.1.10.10.in-addr.arpa") == "app1.net1.ovn")
    for command in (
        ("set", "DNS", key, "records:wiki.ovn=10.10.1.99"),
        ("clear", "Logical_Switch", "overlay-net2-ls-int", "dns_records"),
        ("destroy", "DNS", key),
    ):
        database.nbctl(*command)
        info = peered.info()
        assert info["drift"] and not info["format_updates"]
        assert peered.apply(info["document"])["changed"] and peered.rows() == before


CONCURRENT = {
    "two NICs": (DB2, {"network_nics": [nic("db3", 13, "net2")]}),
    "a NIC and a forward": (DB2, PG),
    "a NIC and a peering": ({"network_nics": [nic("app2", 12)]}, {"network_peers": [peering("net1", "net3")]}),
    "a NIC and its client": (DB2, {"networks": [network("net1", 1, dns_ipv4_mapped=True)]}),
    "duplicates": (DB2, DOTTED),
}


@pytest.mark.parametrize("order", [1, -1], ids=["forwards", "backwards"])
@pytest.mark.parametrize("case", CONCURRENT)
def test_a_task_that_commits_meanwhile_is_taken_into_account(peered, monkeypatch, case, order):
    slow, fast = CONCURRENT[case][::order]
    commit = Session.commit

    def overtaken(*arguments, **options):
        monkeypatch.setattr(Session, "commit", commit)
        assert peered.apply(fast)["changed"]
        return commit(*arguments, **options)

    monkeypatch.setattr(Session, "commit", overtaken)
    if case == "duplicates":
        with pytest.raises(InvalidInput, match=r"db2\.net2\.ovn"):
            peered.apply(slow)
    else:
        assert peered.apply(slow)["changed"]
    assert Session.commit is commit and peered.info()["drift"] == []
