# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The summary of module results."""

from __future__ import annotations

from collections.abc import Callable
from functools import partial
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.reconcile.summary import summary, together, with_entries
from ansible_collections.overlay.ovn.plugins.plugin_utils.plan.networks import _predict
from ansible_collections.overlay.ovn.plugins.plugin_utils.runtime import run_state
from ansible_collections.overlay.ovn.plugins.plugin_utils.settings.networks import VALIDATION
from ansible_collections.overlay.ovn.plugins.plugin_utils.summary.journal import Change, Journal, read
from ansible_collections.overlay.ovn.plugins.plugin_utils.summary.report import summarize
from ansible_collections.overlay.ovn.plugins.plugin_utils.summary.results import describe

from ....support.cloud import UPLINK
from ....support.servers import Server
from ....support.tasks import as_action

pytestmark = pytest.mark.once
Module = Callable[..., dict[str, Any]]


def lines(result: dict[str, Any], module: str = "", **arguments: Any) -> list[str]:
    return summarize(Journal(describe("h1", module, arguments, result)), ["h1"])["lines"]


@pytest.fixture
def run(northbound: Server) -> Module:
    return lambda module, check=False, **options: as_action(module, {"nb_connection": [northbound.endpoint], **options}, check)


def test_every_deleted_resource_is_named(run: Module) -> None:
    acls = [{"name": f"acl{number:03}"} for number in range(120)]
    assert "and 100 more" in lines(run("networks", network_acls=acls))[0]
    deleted = lines(run("networks", network_acls=acls, state="absent", report_rows=0))[0]
    assert all(each["name"] in deleted for each in acls) and "120 to destroy" in deleted


def test_a_new_preferred_gateway_is_named(run: Module) -> None:
    def apply(order: str, check: bool = False) -> dict[str, Any]:
        network = {"name": "net1", "network": "UPLINK", "chassis": list(order), "chassis_order": list(order)}
        return run("networks", check, uplinks=[UPLINK], networks=[network])

    assert "gateway_moves" not in apply("ab") and "gateway_moves" not in apply("abc")
    for check in (True, False):
        assert "Gateways: move network net1 from a to c." in lines(apply("cab", check))


def test_a_removed_gateway_is_named() -> None:
    assert "Gateways: n removed from network net." in lines(
        {"gateways": [{"name": "network net"}]}, "chassis_membership", name="n", state="absent"
    )


def test_only_public_columns_show_their_values(run: Module) -> None:
    listener = partial(run, "nb_connection", target="tcp:198.18.0.1:6641")
    listener(inactivity_probe=5000, other_config={"key": "secret1"})
    line = lines(listener(inactivity_probe=6000, other_config={"key": "secret2"}))[1]
    assert "[inactivity_probe: 5000 -> 6000, key]" in line and "secret" not in line


def test_a_restarted_service_counts_once() -> None:
    diff = [{"after_header": "service x", "before": {"running": not running}, "after": {"running": running}} for running in (False, True)]
    assert lines({"plan": summary([("change", "service", "service x")] * 2), "diff": diff})[1:] == [
        "h1: 0 to add, 1 to change, 0 to destroy (change service x).",
        "h1: restart service x.",
    ]


def test_many_hosts_fit_a_page_without_hiding_deletions_or_restarts() -> None:
    hosts = [f"h{number:02}" for number in range(100)]
    changes = [change for host in hosts for change in describe(host, "", {}, {"plan": summary([("add", "link", f"link {host}")])})]
    prefixes = together(*(summary(("destroy", "prefix", f"10.{part}.{number}.0/24") for number in range(30)) for part in (0, 1)))
    plan = summarize(
        Journal([*changes, *describe("h99", "", {}, {"plan": prefixes}), *(Change(host, ["restart x"]) for host in hosts)]), hosts
    )
    *first, deletions, omitted, restarts = plan["lines"]
    assert (len(first), plan["add"], plan["destroy"], deletions.count("/24")) == (21, 100, 60, 60)
    assert "79 more hosts" in omitted and restarts == f"{', '.join(hosts)}: restart x."


def test_warnings_are_grouped_and_are_no_change() -> None:
    journal = Journal(
        warnings=[("b", "Open it."), ("a", "Open it."), ("a", "Fix it.")], notices=["Fix it."], failures={"a": "Rescued."}, plan_id="1f"
    )
    plan = summarize(journal, ["a", "b"], check_mode=True)
    assert not plan["changed"] and plan["id"] == "1f" and plan["lines"][-1].endswith("-e ovn_plan_id=1f")
    assert plan["lines"][1:-1] == ["Hosts without changes: 2.", "Warning for a, b: Open it.", "Fix it."]


@pytest.mark.parametrize(
    ("central", "compared", "expected"), [("", False, "add network net1"), ("h1", False, "not checked"), ("h1", True, "ACL a29")]
)
def test_a_dry_run_without_a_database(monkeypatch: pytest.MonkeyPatch, tmp_path: Path, central: str, compared: bool, expected: str) -> None:
    monkeypatch.setattr(run_state.C, "DEFAULT_LOCAL_TMP", str(tmp_path))
    deletions = [("destroy", "ACL", f"ACL a{number}") for number in range(30)]
    run_state.save(VALIDATION, {"plan": with_entries(summary(deletions), deletions) if compared else {}})
    resources = SimpleNamespace(canonical=lambda name: [{"name": "net1"}] if name == "ovn_networks" else [])
    site = SimpleNamespace(db=SimpleNamespace(detected={"host": central}), resources=resources)
    changed = _predict(SimpleNamespace(site=site, work=SimpleNamespace(plan=True), resources={"network_nics": []}))
    plan = summarize(read(), ())
    assert expected in plan["lines"][0] and changed == plan["changed"] == (not read().notices)


def test_new_nics_are_listed_with_their_addresses(run: Module) -> None:
    def apply(count: int, check: bool = False, **first: Any) -> list[str]:
        nics = [{"network": "n", "instance": f"c{number:03}", "instance_id": f"id{number}"} for number in range(count)]
        nics[0].update(first)
        network = {"name": "n", "network": "none", "ipv4_address": "10.1.0.1/24", "ipv6_address": "none"}
        return lines(run("networks", check, networks=[network], network_nics=nics))[2:]

    assert apply(1, check=True) == apply(1) == ["Instance c000: 10.1.0.2 (new NIC eth0 in network n)."]
    assert apply(2, mtu=1300) == ["Instance c001: 10.1.0.3 (new NIC eth0 in network n)."]
    assert apply(2) == []
    *shown, rest = apply(150)
    assert len(shown) == 10 and shown[0].startswith("Instance c002: 10.1.0.") and "138" in rest


def test_a_brief_summary_counts_generated_names_except_in_deletions() -> None:
    generated = ["link ovn6370cfaaceb0", "unit overlay-ovn-nic-6370cfaaceb0", "file /etc/netns/c1/resolv.conf", "file /etc/overlay-ovn/a"]
    items = [("add", "", name) for name in (*generated, "link ovnbr0", "file /etc/bind/db.ovn")]
    journal = Journal(describe("h1", "", {}, {"plan": summary([*items, ("destroy", "", "link ovn1c5f5d3a08a6")])}))
    full, brief = (summarize(journal, ["h1"], brief=each) for each in (False, True))
    assert all(name in full["lines"][1] for name in generated)
    assert brief["lines"][1].endswith("(add link ovnbr0, file /etc/bind/db.ovn, 2 files, 1 link, 1 unit; destroy link ovn1c5f5d3a08a6).")
    assert {**brief, "lines": []} == {**full, "lines": []}


def test_a_brief_summary_names_instances_instead_of_their_interfaces() -> None:
    labels = {"p1": "NIC net1 stage-web1 eth0", "p2": "NIC net1 c2 my-nic"}
    labels |= {f"p{number}": f"NIC net1 apps-10-1-0-{number} pool.apps" for number in (3, 4)}
    actions = {"p1": "detach", "unlabelled": "detach", "p2": "attach", "p3": "update", "p4": "update"}
    result = {
        "plan": summary(("destroy", "", name) for name in ("Port ovn1c5f5d3a08a6", "link ovn1c5f5d3a08a6", "network namespace web1")),
        "changed_nics": [{"iface_id": port, "action": action} for port, action in actions.items()],
    }
    journal = Journal(describe("h1", "nics", {}, result), nic_labels=labels)
    full, brief = (summarize(journal, ["h1"], brief=each) for each in (False, True))
    assert brief["lines"][1:] == [
        "h1: detach stage-web1 eth0, unlabelled; attach c2 my-nic; update pool net1 apps (2 addresses); delete network namespace web1."
    ]
    assert "link ovn1c5f5d3a08a6" in full["lines"][1] and {**brief, "lines": []} == {**full, "lines": []}
