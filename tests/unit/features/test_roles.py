# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The order and the arguments of the module calls of the features' roles, on simulated hosts."""

from __future__ import annotations

import json
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest

from ...support.cloud import DOWN, UPLINK, Cloud, Run, network
from ...support.interconnect import state

pytestmark = pytest.mark.once
ENCRYPTED = {"enabled": True, "requested": True}
VERIFIED = {"ansible_facts": {"os_family": "Debian", "ansible_local": {"ovn_ipsec": {"verified": True}}}}
INTERCONNECT = {"ovn_interconnect_site": "east", "ovn_interconnect_group": "ovn_central", "ovn_interconnect_address": "198.18.0.1"}
# The newest ansible-core does not replace the key "item" of a result with the item of the loop.
NEW_DATABASE_HOST = {key: value for key, value in state(1).items() if key != "item"}


@pytest.fixture(scope="module")
def cloud(tmp_path_factory: pytest.TempPathFactory, schema_root: Path) -> Iterator[Cloud]:
    created = Cloud(tmp_path_factory.mktemp("c"), schema_root, hosts=2, instances=0, networks=1)
    created.centrals = {"central": {"ansible_host": "198.18.0.1"}}
    # With privilege escalation, the database modules are simulated too.
    created.variables.update(ovn_tls=True, ovn_manage_packages=False, ansible_become=True, ansible_become_user="nobody")
    yield created
    created.stop()


def role(name: str, entry: str = "main", **variables: Any) -> dict[str, Any]:
    return {"ansible.builtin.include_role": {"name": f"overlay.ovn.{name}", "tasks_from": entry}, "vars": variables}


def play(cloud: Cloud, hosts: str, tasks: list[dict[str, Any]], answers: dict[str, Any], **variables: Any) -> Run:
    return playbook(cloud, [{"hosts": hosts, "gather_facts": False, "tasks": tasks}], answers, **variables)


def playbook(cloud: Cloud, book: str | list[dict[str, Any]], answers: dict[str, Any], *options: str, **variables: Any) -> Run:
    """Run a playbook on hosts whose modules all give the same `answers`."""
    by_host = {
        name if "." in name else f"overlay.ovn.{name}": dict.fromkeys(["central", "h0", "h1"], result) for name, result in answers.items()
    }
    return cloud.play(book, *options, "-e", json.dumps({"scale_answers": by_host, **variables}))


def calls(run: Run, module: str, *keys: str) -> list[list[Any]]:
    return [[each["args"].get(key) for key in keys] for each in run.modules if each["module"] == f"overlay.ovn.{module}"]


def ipsec_steps(run: Run) -> list[str | bool]:
    """Return the checks and states of the first chassis, and the changes of the database."""
    return [
        each["args"].get("check", each["args"].get("ipsec", each["args"].get("state", "present")))
        for each in run.modules
        if each["host"] == "h0" and each["module"].endswith(("ipsec_info", "ipsec_host", "nb_global"))
    ]


def membership(ipsec: dict[str, bool]) -> dict[str, Any]:
    return {"chassis_membership_info": {"chassis": [], "gateways": [], "evacuated": [], "ipsec": ipsec}}


@pytest.mark.parametrize("works", [True, pytest.param(False, marks=pytest.mark.long)])
def test_clear_text_is_blocked_only_after_the_encrypted_tunnels_work(cloud: Cloud, works: bool) -> None:
    run = play(
        cloud, "ovn_chassis", [role("ipsec")], {**membership({}), "ipsec_info": {} if works else {"msg": "No packets."}}, ovn_ipsec=True
    )
    last = ["sending", "receiving", "present"] if works else ["receiving", False]
    assert (run.status == 0, ipsec_steps(run)) == (works, ["requirements", "prepared", True, "sending", *last]), run.text
    assert ["198.18.4.1", ["198.18.4.2"]] in calls(run, "ipsec_info", "address", "peers")


@pytest.mark.long
def test_clear_text_is_allowed_before_encryption_is_disabled(cloud: Cloud) -> None:
    run = play(
        cloud,
        "ovn_chassis",
        [{"ansible.builtin.setup": {}}, role("ipsec")],
        {**membership(ENCRYPTED), "ansible.builtin.setup": VERIFIED},
        ovn_ipsec=False,
    )
    assert (run.status, ipsec_steps(run), run.on("lineinfile")) == (0, ["prepared", False, "absent"], ["h0", "h1"]), run.text


@pytest.mark.long
@pytest.mark.parametrize(("hosts", "expected"), [("h0", []), ("ovn_chassis", [False, "absent"])])
def test_ipsec_is_removed_from_all_chassis_or_none(cloud: Cloud, hosts: str, expected: list[str | bool]) -> None:
    run = play(cloud, hosts, [role("ipsec")], {}, ovn_state="absent")
    assert (run.status == 0, ipsec_steps(run)) == (bool(expected), expected), run.text


@pytest.mark.long
@pytest.mark.parametrize(
    ("peers", "expected"),
    [
        (["198.18.4.2", "198.18.4.3"], ["sending", "receiving", "receiving", "present"]),
        pytest.param(["198.18.4.3"], [], marks=pytest.mark.long),
    ],
)
def test_returning_chassis_is_tested_with_a_reachable_chassis(cloud: Cloud, peers: list[str], expected: list[str]) -> None:
    added = {"ansible.builtin.add_host": {"name": "lost", "groups": "ovn_chassis", "ovn_encap_ip": "198.18.4.3", **DOWN}}
    run = play(cloud, "h0", [added, role("ipsec", "return_to_service")], {**membership(ENCRYPTED), "ipsec_host": {"peers_to_test": peers}})
    assert (run.status, ipsec_steps(run)) == (0, ["requirements", "present", *expected]), run.text


def test_a_site_joins_and_leaves_the_interconnection(cloud: Cloud) -> None:
    answers = {"interconnect_database_info": NEW_DATABASE_HOST, "interconnect": {"enabled_gateways": ["h0", "h1"]}}
    added = {"ansible.builtin.add_host": {"name": "h0", "groups": "ovn_interconnect_gateways"}}
    run = play(cloud, "central", [added, role("interconnect"), role("interconnect", "absent")], answers, **INTERCONNECT)
    assert run.status == 0, run.text
    assert calls(run, "interconnect_database", "address", "state") == [["198.18.0.1", None], [None, "absent"]]
    assert calls(run, "interconnect", "site", "gateways", "ic_nb_connection", "state") == [
        ["east", ["h0"], ["ssl:198.18.0.1:6645"], None],
        [None, None, None, "absent"],
    ]
    # First the former gateway is disabled, then both.
    assert len(run.on("command")) == 3


@pytest.mark.long
def test_rotation_and_upgrade_of_the_interconnection(cloud: Cloud) -> None:
    answers = {"interconnect_database_info": {**NEW_DATABASE_HOST, "ca_cert": ""}}
    run = play(cloud, "central", [role("interconnect", "rotate"), role("interconnect", "upgrade")], answers, **INTERCONNECT)
    assert (run.status, calls(run, "interconnect_database", "renew", "convert")) == (0, [[True, False], [False, True]]), run.text
    assert calls(run, "pki_authority", "folder") == [["/etc/overlay-ovn/interconnect/database"]] * 2 and "databases may restart" in run.text


@pytest.mark.parametrize("complete", [True, pytest.param(False, marks=pytest.mark.long)])
def test_all_lxd_members_are_prepared_before_one_connects(cloud: Cloud, complete: bool) -> None:
    answer = {"server": {"product": "Incus", "fingerprint": "f", "name": "a"}, "required_members": ["a"] if complete else ["a", "b"]}
    run = play(cloud, "ovn_chassis", [role("lxd")], {"lxd_connection": answer}, ovn_lxd_group="ovn_chassis")
    states = ["prepared"] * 4 + ["present"] * 2 if complete else ["prepared"] * 2
    assert (run.status == 0, calls(run, "lxd_connection", "state", "restart")) == (complete, [[each, True] for each in states]), run.text


@pytest.mark.long
@pytest.mark.parametrize("interface", ["eth2", UPLINK["parent"]])
def test_an_external_interface_is_not_the_parent_of_an_uplink(cloud: Cloud, interface: str) -> None:
    networks = [{**network(0), "bridge_external_interfaces": [{"chassis": "h0", "name": interface}]}]
    run = play(cloud, "ovn_chassis", [role("external_ports")], {"external_ports": {"attached": {}}}, ovn_networks=networks)
    valid = interface == "eth2"
    assert (run.status == 0, run.on("external_ports")) == (valid, ["h0", "h0", "h1"] if valid else ["h1"]), run.text
    assert "ovn_networks[0].bridge_external_interfaces[0]" in run.text


@pytest.mark.long
def test_bgp_withdraws_from_evacuated_gateways_and_reports_unreachable_ones(cloud: Cloud) -> None:
    added = {"ansible.builtin.add_host": {"name": "lost", "groups": ["ovn_chassis", "ovn_gateways"], **DOWN}}
    routes = {"UPLINK": {"10.1.0.0/24": "198.18.1.100"}}
    run = play(
        cloud,
        "central:h0",
        [added, role("bgp", "refresh")],
        {"bgp_info": {"routes": routes, "evacuated": ["h1"]}},
        ovn_uplinks=[{**UPLINK, "bgp_peers": [{"address": "198.18.0.1", "asn": 65001}]}],
    )
    assert (run.status, calls(run, "bgp_speaker", "routes")) == (0, [[routes], [{}]]) and "Cannot reach lost" in run.text, run.text


@pytest.mark.long
def test_status_reports_ipsec_and_the_interconnection_despite_a_failed_task(cloud: Cloud) -> None:
    answers = {
        "networks_info": {"failed": True, "msg": "Down."},
        "interconnect_database_info": {**state(1), "databases": [], "findings": []},
        "ipsec_info": {"counters": {"sa": 7}, "address": "198.18.4.9", "lines": ["encrypted"], "findings": []},
    }
    run = playbook(cloud, "status.yml", answers, "-v", **INTERCONNECT, ovn_ipsec=True, scale_failing="overlay.ovn.interconnect_info")
    assert all(text in run.text for text in ("h1: encrypted", "central: ovn-ic: active", "interconnect-peering")), run.text
    assert calls(run, "ipsec_info", "since", "peers")[-1] == [{"sa": 7}, ["198.18.4.9"] * 2]


@pytest.mark.long
def test_a_returning_host_loads_new_certificates_and_a_restore_keeps_the_encryption(cloud: Cloud) -> None:
    """The pki role raises its event while the first event is being handled."""
    events = [
        {"ansible.builtin.import_role": {"name": "overlay.ovn.common", "tasks_from": "feature_event"}, "vars": {"common_event": name}}
        for name in ("host_returning", "restored")
    ]
    outdated = {"request": None, "differs": True, "changed": True, "usable": True, "reason": "", "common_name": "h0"}
    run = play(
        cloud,
        "h0",
        [{"ansible.builtin.setup": {}}, *events],
        {
            **membership(ENCRYPTED),
            "ansible.builtin.setup": VERIFIED,
            "_certificates": {"changed": True, "certificates": dict.fromkeys(("chassis", "ipsec"), outdated)},
        },
    )
    assert (run.status, ipsec_steps(run)) == (0, ["requirements", "reloaded", "reloaded", "present", True]), run.text
    assert "already in use" not in run.text


@pytest.mark.long
def test_site_validates_and_applies_ipsec_and_lxd_before_the_uplinks(cloud: Cloud) -> None:
    run = playbook(cloud, "site.yml", {}, ansible_become=False, scale_tls=True, ovn_ipsec=True, ovn_lxd_group="ovn_chassis")
    modules = [each["module"].rpartition(".")[2] for each in run.modules]
    assert run.status == 0 and [step for step in ipsec_steps(run) if step is not True] == [
        "requirements",
        "prepared",
        "sending",
        "sending",
        "receiving",
        "present",
    ], run.text
    assert calls(run, "lxd_connection", "state") == [["prepared"]] * 4 + [["present"]] * 2
    assert modules.index("lxd_connection") < modules.index("chassis") < modules.index("ipsec_host") < modules.index("uplink")


@pytest.mark.long
def test_the_backup_includes_the_interconnection_databases(cloud: Cloud) -> None:
    run = playbook(cloud, "backup.yml", {}, **INTERCONNECT, ovn_central_backup_name="named")
    assert (run.status, calls(run, "database_backup", "name", "interconnect")) == (0, [["named", None], ["named", True]]), run.text
