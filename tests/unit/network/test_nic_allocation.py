# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Allocation of NIC addresses against a real database, without ovn-northd."""

from __future__ import annotations

import json
import uuid
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.errors import InvalidInput
from ansible_collections.overlay.ovn.plugins.module_utils.ovsdb import operations as op
from ansible_collections.overlay.ovn.plugins.module_utils.ovsdb.session import Session
from ansible_collections.overlay.ovn.plugins.module_utils.tasks import network_zone, networks

from .nics import EUI, MAC, PORT

pytestmark = pytest.mark.any_release
PORTS = "Logical_Switch_Port"
OTHER_MAC = "00:16:3e:00:00:99"


@pytest.fixture(autouse=True, params=["partial read", "full read"])
def network(tasks, request):
    """Create net1. Tasks read the whole database if it has no NB_Global row."""
    if request.param == "partial read":
        tasks.write([op.insert("NB_Global", str(uuid.uuid4()), {})])
    tasks.network()


def apply(tasks, **options) -> dict:
    return networks.run_networks(tasks._params(networks.ARGUMENTS, options), False)


def nics(*instances: str, **options) -> list[dict]:
    return [{"network": "net1", "instance": each, **options} for each in instances]


def addresses(tasks) -> dict[str, str]:
    """Return the IPv4 address on each instance's port."""
    return {row["name"].split("-")[3]: min(row["addresses"]).split()[1] for row in tasks.rows(PORTS) if "-instance-" in row["name"]}


def add_port(tasks, name: str, **columns) -> None:
    key = str(uuid.uuid4())
    tasks.write(
        [
            op.insert(PORTS, key, {"name": name, **columns}),
            op.mutate("Logical_Switch", [["name", "==", "overlay-net1-ls-int"]], [["ports", "insert", ["uuid", key]]]),
        ]
    )


def edit_port(tasks, name: str, **columns) -> None:
    tasks.write([op.update(PORTS, [["name", "==", name]], columns)])


def test_check_mode_shows_the_address_and_one_transaction_writes_it(tasks, monkeypatch):
    planned = tasks.nic(check=True, hwaddr=MAC)
    commits, commit = [], Session.commit
    monkeypatch.setattr(Session, "commit", lambda *args, **options: commits.append(1) or commit(*args, **options))
    assert tasks.nic(hwaddr=MAC)["diff"] == planned["diff"] and len(commits) == 1
    assert (planned["ipv4_address"], planned["ipv6_address"]) == ("10.10.1.2", EUI)
    assert tasks.rows("DNS")[0]["records"]["c1.ovn"] == f"10.10.1.2 {EUI}"


def test_used_addresses_are_skipped(tasks):
    add_port(tasks, "static", addresses=f"{OTHER_MAC} 10.10.1.2/24")
    add_port(tasks, "assigned", addresses="dynamic", dynamic_addresses=f"{MAC} 10.10.1.3")
    tasks.nic(instance="off", enabled=False)
    apply(
        tasks,
        network_nics=nics("c1") + nics("c2", ipv4_address="10.10.1.5"),
        network_forwards=[{"network": "net1", "listen_address": "10.10.1.6"}],
    )
    assert addresses(tasks) == {"off": "10.10.1.4", "c2": "10.10.1.5", "c1": "10.10.1.7"}


def test_a_nic_keeps_its_address_although_a_lower_one_is_free(tasks):
    tasks.nic(ipv4_address="10.10.1.9")
    for options in ({}, {"requested_chassis": "host2"}, {"enabled": False}, {"hwaddr": MAC}, {"instance_id": "2f1c"}, {}):
        assert tasks.nic(**options)["ipv4_address"] == "10.10.1.9"
    tasks.network(ipv4_address="10.10.1.1/23")
    assert addresses(tasks) == {"c1": "10.10.1.9"}


def test_a_manual_edit_is_repaired(tasks):
    tasks.nic(hwaddr=MAC)
    edit_port(tasks, PORT, addresses=f"{MAC} 10.10.1.3")
    tasks.nic(instance="c2")
    tasks.network()
    assert addresses(tasks) == {"c1": "10.10.1.2", "c2": "10.10.1.4"}


@pytest.mark.parametrize(
    "take",
    [
        lambda tasks: tasks.nic(instance="c2"),
        lambda tasks: add_port(tasks, "new", addresses=f"{MAC} 10.10.1.2"),
        lambda tasks: edit_port(tasks, "other", addresses=f"{OTHER_MAC} 10.10.1.2"),
        lambda tasks: edit_port(tasks, "other", dynamic_addresses=f"{OTHER_MAC} 10.10.1.2"),
        lambda tasks: (tasks.nic(instance="old", state="absent"), tasks.nic(instance="old")),
        lambda tasks: apply(tasks, **FORWARD),
    ],
    ids=["NIC", "new port", "edited port", "ovn-northd", "recreated NIC", "forward"],
)
def test_an_address_taken_just_before_the_commit_is_not_used(tasks, monkeypatch, take):
    add_port(tasks, "other", addresses="dynamic")
    apply(tasks, network_nics=nics("old"), nic_addresses={"overlay-net1-instance-old-eth0": "10.10.1.9"})
    commit = Session.commit

    def commit_late(*args, **options):
        monkeypatch.setattr(Session, "commit", commit)
        take(tasks)
        return commit(*args, **options)

    monkeypatch.setattr(Session, "commit", commit_late)
    assert tasks.nic()["ipv4_address"] == "10.10.1.3"


@pytest.mark.parametrize("count", [8, pytest.param(30, marks=pytest.mark.long)])
def test_concurrent_tasks_get_distinct_addresses(tasks, count):
    with ThreadPoolExecutor(count) as pool:
        returned = dict(pool.map(lambda name: (name, tasks.nic(instance=name)["ipv4_address"]), [f"c{each}" for each in range(count)]))
    assert returned == addresses(tasks) and len(set(returned.values())) == count


@pytest.mark.parametrize(
    "change",
    [
        lambda tasks: tasks.nic(state="absent", return_previous=True),
        lambda tasks: tasks.nic(ipv4_address="10.10.1.50", return_previous=True),
        lambda tasks: tasks.network(ipv4_address="10.10.7.1/24", return_previous=True),
        lambda tasks: tasks.network(ipv4_dhcp_ranges=["10.10.1.20-10.10.1.30"], force=True, return_previous=True),
        lambda tasks: tasks.network(state="absent", force=True, return_previous=True),
    ],
    ids=["deleted", "static", "subnet", "range", "network deleted"],
)
def test_rollback_restores_the_address(tasks, change):
    apply(tasks, network_nics=nics("c0", "c1"))
    tasks.nic(instance="c0", state="absent")
    previous = change(tasks)["previous"]
    assert addresses(tasks).get("c1") != "10.10.1.3"
    apply(tasks, **previous)
    assert addresses(tasks) == {"c1": "10.10.1.3"} and not apply(tasks, **previous)["changed"]


def test_rollback_does_not_take_a_reused_address(tasks):
    tasks.nic()
    previous = tasks.nic(state="absent", return_previous=True)["previous"]
    tasks.nic(instance="c2")
    apply(tasks, **previous)
    assert addresses(tasks) == {"c2": "10.10.1.2", "c1": "10.10.1.3"}


def test_an_exhausted_range_is_one_error_before_any_write(tasks):
    tasks.network(ipv4_address="10.10.1.1/29")
    apply(tasks, network_nics=nics(*"abcd"))
    before = tasks.rows(PORTS)
    for path, subnet, change in (
        ("network_nics[1].ipv4_address", "10.10.1.0/29", lambda: apply(tasks, network_nics=nics(*"efg"))),
        ("ipv4_address", "10.10.2.0/30", lambda: tasks.network(ipv4_address="10.10.2.1/30")),
    ):
        with pytest.raises(InvalidInput, match=subnet) as caught:
            change()
        assert [fault.path for fault in caught.value.faults] == [path] and tasks.rows(PORTS) == before
    apply(tasks, network_nics=nics("a", state="absent") + nics("e", "f"))
    assert addresses(tasks).items() >= {("e", "10.10.1.2"), ("f", "10.10.1.6")}


def test_health_checks_cannot_take_an_allocated_address(tasks):
    apply(tasks, network_nics=nics("c1"), nic_addresses={PORT: "10.10.1.254"})
    balancer = {
        "network": "net1",
        "listen_address": "10.10.1.100",
        "healthcheck": True,
        "backends": [{"name": "b", "target_address": "10.10.1.9"}],
        "ports": [{"protocol": "tcp", "listen_port": "80", "target_backend": ["b"]}],
    }
    with pytest.raises(InvalidInput, match=r"healthcheck .*10\.10\.1\.254"):
        apply(tasks, network_load_balancers=[balancer])


def test_dns_mode_none_has_no_dns_rows_but_fills_zones(tasks, tmp_path):
    tasks.nic()
    tasks.network(dns_mode="none", dns_zone_forward=["lab.example"])
    tasks.nic(instance="c2")
    assert not tasks.rows("DNS") and not any(row["dns_records"] for row in tasks.rows("Logical_Switch"))
    zone = {"name": "lab.example", "dns_nameservers": ["ns.example"], "path": str(tmp_path / "zone")}
    network_zone.run_network_zone(tasks._params(network_zone.ARGUMENTS, zone), False)
    assert "c2.lab.example. 300 IN A 10.10.1.3" in (tmp_path / "zone").read_text()
    tasks.network()
    assert len(tasks.rows("DNS")) == 2


FORWARD = {"network_forwards": [{"network": "net1", "listen_address": "10.10.1.100", "target_address": "10.10.1.2"}]}


def guarded_by(source: str, action: str = "allow", of: str = "net1") -> dict:
    """Return a NIC with an ACL that matches a source."""
    return {
        "network_acls": [{"name": "admin", "ingress": [{"action": action, "source": source}]}],
        "network_nics": nics("db", network=of, ipv4_address=f"10.10.{of[-1]}.50", security_acls=["admin"]),
    }


NET2 = {"networks": [{"name": "net2", "ipv4_address": "10.10.2.1/24"}], **guarded_by("10.10.1.2", of="net2")}


@pytest.mark.parametrize(
    ("resources", "expected", "warns"),
    [
        (FORWARD, "10.10.1.3", True),
        (
            {
                "network_load_balancers": [
                    {"network": "net1", "listen_address": "10.10.1.100", "backends": [{"name": "b", "target_address": "10.10.1.2"}]}
                ]
            },
            "10.10.1.3",
            True,
        ),
        ({"networks": [{"name": "net1", "ipv4_address": "10.10.1.1/24", "dns_nameservers": ["10.10.1.2"]}]}, "10.10.1.3", True),
        ({"network_nics": nics("client", ipv4_address="10.10.1.50", ipv4_gateway="10.10.1.2")}, "10.10.1.3", True),
        ({**guarded_by("$admins"), "network_address_sets": [{"name": "admins", "addresses": ["10.10.1.2"]}]}, "10.10.1.3", True),
        ({**NET2, "network_peers": [{"network": "net1", "target_network": "net2"}]}, "10.10.1.3", True),
        (NET2, "10.10.1.2", False),
        (guarded_by("10.10.1.0/28"), "10.10.1.2", False),
        (guarded_by("10.10.1.2", "drop"), "10.10.1.2", True),
    ],
    ids=["forward", "backend", "DNS server", "gateway", "address set", "ACL of a peer", "unrelated ACL", "subnet", "blocked"],
)
def test_a_new_nic_does_not_inherit_a_referenced_address(tasks, resources, expected, warns):
    apply(tasks, **resources)
    result = tasks.nic()
    assert (result["ipv4_address"], "10.10.1.2" in str(result.get("warnings"))) == (expected, warns)


def test_a_forward_reaches_only_the_nic_that_was_created_with_it(tasks):
    assert "10.10.1.2" in apply(tasks, **FORWARD, network_nics=nics("web"), strict=True)["warnings"][0]
    assert addresses(tasks) == {"web": "10.10.1.2"} and not apply(tasks, **FORWARD, network_nics=nics("web")).get("warnings")
    replaced = apply(tasks, **FORWARD, network_nics=nics("web", state="absent") + nics("db"), return_previous=True)
    assert addresses(tasks) == {"db": "10.10.1.3"} and any("web" in each and "10.10.1.100" in each for each in replaced["warnings"])
    apply(tasks, **replaced["previous"])
    assert addresses(tasks) == {"web": "10.10.1.2"}


def test_an_exhausted_range_names_the_referenced_address(tasks):
    tasks.network(ipv4_dhcp_ranges=["10.10.1.2-10.10.1.2"])
    apply(tasks, **FORWARD)
    with pytest.raises(InvalidInput, match=r"forward 10\.10\.1\.100"):
        tasks.nic()
    assert tasks.nic(ipv4_address="10.10.1.2")["changed"]


@pytest.mark.parametrize(
    ("has_addresses", "has_origin", "expected"), [(True, False, "10.10.1.9"), (False, True, "10.10.1.9"), (False, False, "10.10.1.2")]
)
def test_rollback_of_a_static_address_with_the_data_of_each_release(tasks, tmp_path, has_addresses, has_origin, expected):
    apply(tasks, network_nics=nics("c1"), nic_addresses={PORT: "10.10.1.9"})
    file = Path(apply(tasks, network_nics=nics("c1", ipv4_address="10.10.1.9"), backup=True, backup_dir=str(tmp_path))["backup_file"])
    if not has_addresses:
        record = json.loads(file.read_text())
        del record["document"]["nic_addresses"]
        file.write_text(json.dumps(record))
    if not has_origin:
        tasks.write([op.mutate(PORTS, [], [["external_ids", "delete", "overlay_origin"]])])
    result = apply(tasks, rollback="last", backup_dir=str(tmp_path))
    assert addresses(tasks) == {"c1": expected} and bool(result.get("warnings")) != has_addresses
