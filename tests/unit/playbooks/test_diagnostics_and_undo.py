# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The diagnostic and undo playbooks, with real databases and a real ovn-northd."""

from __future__ import annotations

import importlib.util
import json
import re
from collections import Counter

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.tasks.undo_history import run_undo_history

from ...support.cloud import ACL, DOWN, Cloud

pytestmark = [pytest.mark.once, pytest.mark.skipif(importlib.util.find_spec("ansible") is None, reason="playbooks are Ansible's")]
KEY = re.compile(r'data-key="(.*?)"')
CLOSED = {
    "ovn_network_acls": [{"name": "web", "ingress": [{"action": "drop"}], "egress": ACL["ingress"]}],
    "ovn_expectations": [{"from": "c0", "to": "c1", "port": 80}],
}


@pytest.fixture(scope="module")
def cloud(tmp_path_factory, schema_root):
    made = Cloud(tmp_path_factory.mktemp("c"), schema_root, hosts=2, instances=2, networks=1)
    made.variables |= {"ovn_undo_history": True, "ovn_undo_dir": str(tmp_path_factory.mktemp("b"))}
    made.variables["ovn_network_acls"] = [{**ACL, "egress": ACL["ingress"]}]
    assert made.play("site.yml").status == 0
    yield made
    made.stop()


@pytest.mark.parametrize(
    "options", [["--tags", "networks"], pytest.param(["--tags", "nics"], marks=pytest.mark.long), ["--check", "--tags", "networks"]]
)
def test_a_change_that_breaks_an_expectation_is_rejected_by_default(cloud, options):
    run = cloud.play("site.yml", *options, "-e", json.dumps(CLOSED))
    assert run.status == 2 and "ovn_expectations[0]" in run.text and "ovn_simulate=warn" in run.text, run.text
    assert "--check" in options or "PLAY [Configure" not in run.text, run.text


@pytest.mark.long
def test_a_run_that_leaves_the_networks_alone_is_not_rejected(cloud):
    run = cloud.play("site.yml", "--tags", "uplinks", "-e", json.dumps(CLOSED))
    assert run.status == 0, run.text


@pytest.mark.long
def test_an_expectation_that_already_fails_does_not_block_a_change(cloud):
    variables = {
        "ovn_network_address_sets": [{"name": "added", "addresses": ["10.1.0.1"]}],
        "ovn_expectations": [{"from": "c0", "to": "c1", "port": 80, "reachable": False}],
    }
    run = cloud.play("site.yml", "--tags", "networks", "-e", json.dumps(variables))
    assert "add address set added" in run.text and "1 of 1 expectations are not met" in run.text, run.text
    removed = cloud.play(
        "site.yml", "--tags", "networks", "-e", json.dumps({"ovn_network_address_sets": [{"name": "added", "state": "absent"}]})
    )
    assert removed.status == 0 and "1 to destroy" in removed.text, removed.text


def test_a_change_is_simulated_applied_and_rolled_back(cloud):
    accepted = {**CLOSED, "ovn_simulate": "warn", "ovn_plan_graph": str(cloud.folder / "plan.svg")}
    predicted = cloud.play("site.yml", "--check", "--tags", "networks", "-e", json.dumps(accepted))
    said = " ".join(predicted.text.split())
    assert predicted.status == 0 and "not met after this change: c0 reaches c1 (tcp port 80)" in said, said
    assert "Changed reachability results" in said and "~ c1 eth0" in (cloud.folder / "plan.svg").read_text()
    assert f"Wrote the diagram {cloud.folder / 'plan.svg'}" in said
    refused = cloud.play("site.yml", "--tags", "networks", "-e", json.dumps({**CLOSED, "ovn_simulate": "required"}))
    assert refused.status != 0 and "The planned change would break this reachability expectation. Nothing was changed." in " ".join(
        refused.text.split()
    )
    del CLOSED["ovn_expectations"]
    assert cloud.play("site.yml", "--tags", "networks", "-e", json.dumps({**CLOSED, "awx_user_name": "ada", "awx_job_id": 42})).status == 0
    listed = cloud.play("undo.yml")
    last, *earlier = re.findall(r"\dZ +\d+ resources?, (by [\w, ]*\w)", listed.text)
    assert last == "by ada, job 42" and earlier and "job" not in earlier[0], listed.text
    shown = cloud.play("undo.yml", "-e", "ovn_undo=last")
    assert shown.status == 0 and "-e ovn_undo_confirm=true" in shown.text and "+++ after" not in shown.text, shown.text
    assert re.search(r'"ACL web:",\s+"  ingress: .*drop.* -> .*allow', shown.text), shown.text
    rows = cloud.play("undo.yml", "--diff", "-e", "ovn_undo=last")
    assert "+++ after: ACL web" in rows.text and rows.text.count("+++ after") > 1 and "ACL web:" not in rows.text, rows.text
    undone = cloud.play("undo.yml", "-e", "ovn_undo=last ovn_undo_confirm=true")
    assert undone.status == 0 and "1 to change, 0 to destroy (change ACL web)" in undone.text, undone.text
    assert "Networks: No changes." in cloud.play("site.yml", "--tags", "networks").text


@pytest.mark.long
def test_a_required_simulation_is_never_skipped(cloud):
    required = {"ovn_simulate": "required", "ovn_expectations": [{"from": "c0", "to": "c1", "port": 80}]}
    lost = cloud.play(
        "site.yml", "--tags", "networks", "-e", json.dumps({**CLOSED, **required, "ovn_southbound_connection": ["unix:/nowhere"]})
    )
    assert lost.status != 0 and "unix:/nowhere" in lost.text and "PLAY [Configure" not in lost.text, lost.text
    gone = [cloud.variables["ovn_instances"][0], {**cloud.variables["ovn_instances"][1], "state": "absent"}]
    short = cloud.play("instances.yml", "-e", json.dumps({**required, "ovn_instances": gone, "ovn_only": "c1"}))
    assert short.status != 0 and "'c1' is not a known" in short.text and not short.on("nics"), short.text


@pytest.mark.long
def test_an_unchanged_site_verifies_expectations_only_at_the_end(cloud):
    run = cloud.play(
        "site.yml",
        "--tags",
        "networks",
        "-e",
        json.dumps({"ovn_expectations": [{"from": "c0", "to": "c1", "port": 80, "reachable": False}]}),
    )
    assert run.status != 0 and "1 of 1 expectations are not met" in run.text and "Expectation not met" not in run.text, run.text


def test_explain_reports_reachability_and_recent_changes_in_five_rounds(cloud, tmp_path):
    for day in range(1, 5):
        record = {"comment": "by ada", "document": {"networks": [{"name": f"net{day}"}]}}
        (tmp_path / f"2027-01-0{day}.json").write_text(json.dumps(record))
    history = run_undo_history({"path": tmp_path, "keep": 50, "records": None, "export": True}, False)
    answers = json.dumps({"scale_answers": {"overlay.ovn.undo_history": {"central": history}}})
    run = cloud.play("explain.yml", "-e", "ovn_from=c0", "-e", "ovn_to=c1", "-e", "ovn_port=80", "-e", answers)
    assert re.findall(r"2027-01-0(\d) by ada: network net\1", run.text) == ["4", "3", "2"], run.text
    # Hosts run a task together, so each task takes as many rounds as its busiest host runs modules.
    runs = Counter((each["within"], each["host"]) for each in run.modules)
    rounds = {task: count for (task, _host), count in reversed(runs.most_common())}
    # The controller runs the trace itself here, so that round is not logged.
    assert sum(rounds.values()) + 1 <= 5, rounds
    assert run.status == 0 and "does not reach c1 eth0 (10.10.0.3): c0 eth0 is down: nothing is attached to its port." in run.text, run.text
    assert "h0 has no interface for port overlay-net0-instance-c0-eth0." in run.text, run.text
    assert cloud.play("explain.yml", "-e", "ovn_from=c0").status != 0


@pytest.mark.long
@pytest.mark.parametrize("view", ["logical", pytest.param("physical", marks=pytest.mark.long)])
def test_the_graphs_of_an_inventory_and_of_its_databases_agree(cloud, monkeypatch, view):
    """This also works while no host is reachable."""

    def drawn(source: str) -> str:
        file = cloud.folder / f"{source}.svg"
        run = cloud.play("graph.yml", "-e", json.dumps({"ovn_graph": str(file), "ovn_graph_source": source, "ovn_graph_view": view}))
        assert run.status == 0 and f"Wrote the diagram {file}" in run.text, run.text
        return file.read_text()

    there = drawn("databases")
    monkeypatch.setattr(cloud, "centrals", {"central": DOWN})
    meant = drawn("inventory")
    assert all(f">{nic}<" in picture for nic in ("c0 eth0", "c1 eth0") for picture in (there, meant))
    assert KEY.findall(meant) == (KEY.findall(there) if view == "logical" else ["host h0", "host h1"])


def test_status_reports_unmet_expectations(cloud):
    run = cloud.play("status.yml", "-e", json.dumps({"ovn_expectations": [{"from": "c0", "to": "c1"}]}))
    assert run.status != 0 and "1 of 1 expectations are not met" in run.text, run.text


def test_filters_return_the_contents_of_the_database(cloud):
    that = [
        "info | overlay.ovn.instance_addresses('c1') | first == '10.10.0.3'",
        "info | overlay.ovn.instance_addresses('c1', 'eth0') | length == 2",
        "'c1' | overlay.ovn.port_name('net0', networks=ovn_networks) in info.nics | map(attribute='lsp')",
    ]
    tasks = [
        {"overlay.ovn.networks_info": {"nb_connection": [cloud.northbound.endpoint]}, "register": "info"},
        {"ansible.builtin.assert": {"that": that}},
    ]
    run = cloud.play([{"hosts": "central", "gather_facts": False, "tasks": tasks}])
    assert run.status == 0, run.text


@pytest.mark.long
def test_gateways_that_the_run_will_add_do_not_cause_a_rejection(tmp_path_factory, schema_root):
    """The simulation precedes the registration of the hosts, so the network has no gateway on its new uplink yet."""
    cloud = Cloud(tmp_path_factory.mktemp("c"), schema_root, hosts=2, instances=2, networks=1)
    try:
        cloud.variables["ovn_networks"][0]["security_acls"] = []
        assert cloud.play("site.yml").status == 0
        new = {"name": "NEW", "parent": "eth2", "ipv4_gateway": "198.18.200.1/24", "ipv4_ovn_ranges": ["198.18.200.100-198.18.200.199"]}
        cloud.variables["ovn_uplinks"].append(new)
        cloud.variables["ovn_networks"][0]["network"] = "NEW"
        cloud.variables["ovn_expectations"] = [{"from": "c0", "to": "outside"}]
        run = cloud.play("site.yml")
    finally:
        cloud.stop()
    assert "PLAY [Configure networks" in run.text and "Expectation not met" not in run.text, run.text
    assert "be verified" not in run.text, run.text
