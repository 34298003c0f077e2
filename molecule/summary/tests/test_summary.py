# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The summary reports a change exactly when a run makes one. The tests run in order, and each variable stays set for the later tests."""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any

import pytest
import yaml
from lab import PROJECT, STATE, host, run_playbook_command

INVENTORY = Path(__file__).parents[1] / "inventory"
QUICK_START = yaml.safe_load((INVENTORY / "quick_start.yml").read_text(encoding="utf-8"))["all"]["vars"]
(UPLINK,), (NETWORK,) = QUICK_START["ovn_uplinks"], QUICK_START["ovn_networks"]
APPLIED = STATE / "variables.json"
# The variable, its new value, and text that the summaries of the dry run and of the real run must contain.
CHANGES = [
    ("ovn_rbac", False, "ovn-controller"),
    ("ovn_central_inactivity_probe", 90000, "90000"),
    ("ovn_central_options", ["--ovn-northd-n-threads=2"], "restart"),
    ("ovn_pki_names", ["db.example.com"], "certificate"),
    ("ovn_chassis_settings", {"monitor_all": True}, "ovn-monitor-all"),
    ("ovn_encap_type", ["geneve", "vxlan"], "ovn-encap-type"),
    ("ovn_ovs_bridges", [{"name": "br-a"}, {"name": "br-b"}], "Bridge br-b"),
    ("ovn_ovs_patches", [{"name": "a-b", "bridge": "br-a", "peer": "b-a", "peer_bridge": "br-b"}], "Port a-b"),
    ("ovn_ovs_managers", [{"target": "ptcp:6640:127.0.0.1"}], "Manager ptcp:6640"),
    ("ovn_uplinks", [{**UPLINK, "dns_domain": "lan", "ipv4_routes": ["10.173.2.0/24"]}], "restart service"),
    ("ovn_networks", [{**NETWORK, "dns_domain": "example"}], "change network net1"),
    ("ovn_network_acls", [{"name": "web"}], "add ACL web"),
    ("ovn_network_address_sets", [{"name": "office", "addresses": ["198.18.7.0/24"]}], "office"),
    ("ovn_network_forwards", [{"network": "net1", "listen_address": "10.173.2.1", "target_address": "10.173.1.2"}], "10.173.2.1"),
    ("ovn_metrics", True, "metrics"),
    ("ovn_metrics_interval", 120, "metrics"),
    ("ovn_metrics", False, "delete"),
    ("ovn_central_backup_schedule", "yearly", "backup"),
    ("ovn_central_backup_keep", 3, "backup"),
]
# On one host, these affect only the run itself.
NO_CHANGES = {
    "ovn_wait": "hv",
    "ovn_wait_timeout": 90,
    "ovn_undo_keep": 40,
    "ovn_prune_max_deletes": 5,
    "ovn_simulate": "never",
    "ovn_manage_packages": False,
}


@pytest.fixture(autouse=True)
def show_artifacts(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("ANSIBLE_SHOW_CUSTOM_STATS", "1")


def host_state() -> str:
    """Return the configuration files, backups, daemon processes and database settings, read without the collection."""
    return (
        host("host1")
        .run(
            "find /etc /usr/local/lib /var/lib/overlay-ovn -type f ! -name '*.db' ! -path '*/lab/bytecode/*' -printf '%p %T@\\n' | sort;"
            "pgrep '^(ovs|ovn-|dnsmasq)'; ls /sys/class/net;"
            "ls /var/backups/ovn; ovs-vsctl get Open_vSwitch . external_ids manager_options; ovs-vsctl --columns=name list Port;"
            "for db in nb sb; do ovn-${db}ctl get-connection; ovn-${db}ctl --columns=inactivity_probe list Connection; done"
        )
        .stdout
    )


def applied() -> dict[str, Any]:
    return json.loads(APPLIED.read_text(encoding="utf-8")) if APPLIED.exists() else {"ovn_prune": True, "ovn_prune_allow_empty": True}


def run(name: str, *options: str, preview: bool = False, **variables: Any) -> dict[str, Any]:
    """Run a playbook, compare its summary with the recap and the host, and return ovn_plan."""
    before = host_state()
    done = run_playbook_command(
        [
            "ansible-playbook",
            "-i",
            str(INVENTORY),
            *options,
            "-e",
            json.dumps({**applied(), **variables}),
            str(PROJECT / "playbooks" / f"{name}.yml"),
        ]
    )
    (STATE / f"{name}.log").write_text(done.text, encoding="utf-8")
    assert done.rc == 0, done.text[-4000:]
    plan = json.JSONDecoder().raw_decode(done.text.partition("\tRUN: ")[2])[0]["ovn_plan"]
    print(name, *options, *plan["lines"], sep="\n  ")
    assert plan["changed"] == any(done.changed.values())
    assert (host_state() != before) == (plan["changed"] and not preview and "--check" not in options)
    return plan


def preview_and_apply(*expected: str) -> list[dict[str, Any]]:
    preview = run("site", "--check")
    plans = [preview, run("site", ovn_plan_id=preview["id"])]
    for plan in plans:
        assert plan["changed"] and not [text for text in expected if text not in " ".join(plan["lines"])]
    return plans


def test_a_bare_host() -> None:
    dry, real = preview_and_apply("ovn-host", "ovn-central", "dnsmasq-base", "ovnbr0", "network net1")
    # A container can inherit forwarding from its machine, and the real run then leaves it unchanged.
    assert "forwarding" in " ".join(dry["lines"])
    assert "Instance c1: 10.173.1.2 (new NIC eth0 in network net1)." in real["lines"]


@pytest.mark.parametrize(("name", "value", "expected"), CHANGES, ids=[each[0] for each in CHANGES])
def test_a_changed_variable(name: str, value: Any, expected: str) -> None:
    APPLIED.write_text(json.dumps({**applied(), name: value}), encoding="utf-8")
    preview_and_apply(expected)


def test_objects_on_a_bridge_that_the_same_run_creates() -> None:
    host("host1").check_output("ip link add eth2 type veth peer name peer2 && ip link add eth3 type veth peer name peer3")
    variables = applied()
    for name, item in {
        "ovn_ovs_bridges": {"name": "br-ex", "datapath_type": "netdev"},
        "ovn_ovs_bonds": {"name": "bond0", "bridge": "br-ex", "interfaces": ["eth2", "eth3"], "bond_mode": "active-backup"},
        "ovn_ovs_patches": {"name": "a-ex", "bridge": "br-a", "peer": "ex-a", "peer_bridge": "br-ex"},
        "ovn_uplinks": {
            "name": "BONDED",
            "parent": "br-ex",
            "ipv4_gateway": "198.18.6.1/24",
            "ipv4_ovn_ranges": ["198.18.6.100-198.18.6.199"],
        },
        "ovn_networks": {"name": "net2", "network": "BONDED", "ipv4_address": "10.173.3.1/24", "ipv4_nat": True, "ipv6_address": "none"},
    }.items():
        variables[name] = [*variables.get(name, QUICK_START.get(name, ())), item]
    APPLIED.write_text(json.dumps(variables), encoding="utf-8")
    dry, real = preview_and_apply("Bridge br-ex", "bond0", "a-ex", "network net2")
    assert "attach uplink BONDED to br-ex" in " ".join(dry["lines"])
    assert dry["lines"][0] == real["lines"][0]


def test_a_deletion_while_the_transport_changes() -> None:
    kept = {name: applied()[name][:1] for name in ("ovn_uplinks", "ovn_networks")}
    APPLIED.write_text(json.dumps({**applied(), **kept, "ovn_tls": False, "ovn_instances": []}), encoding="utf-8")
    plans = preview_and_apply(
        "delete OVN_Southbound listener", "NIC net1 c1 eth0", "uplink BONDED", "detach c1 eth0", "network namespace c1"
    )
    dry, real = ([line for line in plan["lines"] if "to destroy" in line] for plan in plans)
    assert dry[0] == real[0] and all("ovn-bridge-mappings" in lines[1] for lines in (dry, real))


def test_a_preview_is_summarized_like_a_dry_run() -> None:
    for name, variables in (("undo", {"ovn_undo": "last"}), ("decommission", {"ovn_hosts": "host1", "ovn_evacuate_force": True})):
        plan = run(name, preview=True, **variables)
        assert plan["changed"] and plan["lines"][-1] == "This was a dry run. Nothing was changed."


def test_variables_that_change_nothing() -> None:
    plan = run("site", **NO_CHANGES)
    assert not plan["changed"] and plan["lines"][:2] == ["Networks: No changes.", "Hosts without changes: 1."]


def test_a_stopped_service() -> None:
    host("host1").check_output("systemctl stop ovn-northd")
    preview_and_apply("start ovn-northd")


@pytest.mark.parametrize(
    ("name", "variables", "expected"),
    [
        ("backup", {}, "/var/backups/ovn"),
        ("undo", {"ovn_undo": "last", "ovn_undo_confirm": True}, "NIC net1 c1 eth0"),
        (
            "teardown",
            {"ovn_teardown_confirm": True, "ovn_teardown_central": True, "ovn_instances": QUICK_START["ovn_instances"]},
            "network net1",
        ),
    ],
)
def test_other_playbooks(name: str, variables: dict[str, Any], expected: str) -> None:
    plan = run(name, **variables)
    assert plan["changed"] and expected in " ".join(plan["lines"])
