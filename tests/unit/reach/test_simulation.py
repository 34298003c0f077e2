# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""A change that would break connectivity is reported or rejected before it is applied."""

from __future__ import annotations

import multiprocessing
import os
import signal
import subprocess
import tempfile
import time
from xml.etree import ElementTree

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.errors import InvalidInput, Refused
from ansible_collections.overlay.ovn.plugins.module_utils.reach import tracer
from ansible_collections.overlay.ovn.plugins.module_utils.system.progress import PROGRESS
from ansible_collections.overlay.ovn.plugins.module_utils.tasks import simulation

from .changes import CLOSED, MIXED
from .conftest import SITE

SERVED = {"from": ["c1"], "to": ["www"], "protocol": "tcp", "port": 443, "reachable": True, "only": False}


def test_a_change_that_breaks_an_expectation_is_rejected(site):
    before = site.dump()
    with pytest.raises(InvalidInput) as caught:
        site.networks(**CLOSED, expectations=[SERVED], verify_unchanged=False)
    text = str(caught.value)
    assert "expectations[0]: c1 reaches www (tcp port 443): c1 eth0 (10.10.1.10) does not reach www eth0 (10.10.1.20)" in text
    assert text.endswith("The planned change would break this reachability expectation. Nothing was changed.")
    assert site.dump() == before


def test_unmet_warn_applies_the_change_anyway(site):
    predicted = site.networks(check=True, **CLOSED, expectations=[SERVED], unmet="warn")
    done = site.networks(**CLOSED, expectations=[SERVED], unmet="warn")
    assert predicted["changed"] and done["changed"] and predicted["diff"] == done["diff"]
    for result in (predicted, done):
        assert not result["expectations"][0]["met"]
        assert "c1 reaches www" in result["warnings"][-1]


@pytest.mark.parametrize("broken", [SERVED, {**SERVED, "port": 80, "reachable": False}])
def test_fail_if_new_rejects_only_the_expectations_that_the_change_breaks(site, broken):
    before = site.dump()
    with pytest.raises(InvalidInput) as caught:
        site.networks(**CLOSED, expectations=[{**SERVED, "port": 22}, broken], unmet="fail_if_new")
    assert [fault.path for fault in caught.value.faults] == ["expectations[1]"]
    assert site.dump() == before


def test_fail_if_new_accepts_expectations_that_were_not_met(site):
    nic = {"network": "front", "instance": "c9", "ipv4_address": "10.10.1.90"}
    expected = [{**SERVED, "port": 22}, {**SERVED, "from": ["c9"], "port": 22}, SERVED]
    result = site.networks(network_nics=[nic], expectations=expected, unmet="fail_if_new")
    assert result["changed"] and [each["met"] for each in result["expectations"]] == [False, False, True]


@pytest.mark.parametrize("unmet", ["fail_if_new", "warn"])
def test_a_simulation_that_cannot_run_blocks_only_with_unmet_fail(site, monkeypatch, unmet):
    monkeypatch.setattr("shutil.which", lambda *_args, **_options: None)
    with pytest.raises(Refused):
        site.networks(**CLOSED, expectations=[SERVED])
    for check in (True, False):
        result = site.networks(check=check, **CLOSED, expectations=[SERVED], unmet=unmet)
        assert result["changed"] and "expectations" not in result and "ovsdb-client" in result["warnings"][-1]
    assert not site.networks(**CLOSED)["changed"]


def test_a_nic_that_the_change_adds_is_evaluated_with_it(site):
    nic = {"network": "front", "instance": "c9", "ipv4_address": "10.10.1.90"}
    expected = [{**SERVED, "from": ["c9"]}]
    result = site.networks(check=True, network_nics=[nic], expectations=expected)
    assert result["changed"] and result["expectations"][0]["met"] and result["expectations"][0]["checked"] == 2


def test_check_mode_reports_that_it_writes_to_copies(site, monkeypatch):
    """A bare "writing" in the log of a dry run would alarm the operator."""
    lines, begin = [], PROGRESS.begin
    monkeypatch.setattr(PROGRESS, "begin", lambda *doing: (begin(*doing), lines.append(str(PROGRESS))))
    site.networks(check=True, **CLOSED, expectations=[SERVED], unmet="warn")
    assert {line.partition("writing")[0] for line in lines if "writing" in line} == {"on copies of the databases: "}
    assert any(line.startswith("comparing") for line in lines)


def test_a_task_without_changes_copies_nothing_and_traces_only_on_request(site, monkeypatch):
    monkeypatch.delattr(simulation, "DatabaseCopies")
    unmet = {**SERVED, "port": 22}
    assert [each["met"] for each in site.networks(**SITE, expectations=[SERVED, unmet], unmet="warn")["expectations"]] == [True, False]
    monkeypatch.delattr(tracer.Tracer, "follow")
    assert "expectations" not in site.networks(**SITE, expectations=[unmet], verify_unchanged=False)
    with pytest.raises(InvalidInput) as caught:
        site.networks(**SITE, expectations=[{**SERVED, "to": ["ww"]}], verify_unchanged=False)
    assert [fault.path for fault in caught.value.faults] == ["expectations[0].to"]


def test_a_change_that_northd_has_not_processed_is_simulated(site, database, short_path):
    subprocess.run(["ovs-appctl", "-t", f"{short_path}/northd.ctl", "pause"], check=True)
    site.networks(**CLOSED)
    database.nbctl("set", "NB_Global", ".", "nb_cfg=100")
    assert not site.networks(**CLOSED, expectations=[SERVED], unmet="warn")["expectations"][0]["met"]


@pytest.mark.integration
def test_the_database_copies_are_cleaned_up(site, tmp_path_factory, monkeypatch):
    folder = tmp_path_factory.mktemp("r")
    monkeypatch.setattr(tempfile, "tempdir", str(folder))
    site.networks(check=True, **CLOSED, expectations=[SERVED], unmet="warn")
    assert not list(folder.iterdir())
    assert subprocess.run(["pgrep", "--full", f"{folder}/"], check=False).returncode == 1


@pytest.mark.integration
def test_a_killed_task_leaves_no_files_or_processes(site, tmp_path_factory, monkeypatch):
    folder = tmp_path_factory.mktemp("r")
    monkeypatch.setattr(tempfile, "tempdir", str(folder))
    monkeypatch.setattr(tracer, "read_trace", lambda _text: os.kill(os.getpid(), signal.SIGKILL))
    task = multiprocessing.get_context("fork").Process(target=lambda: site.networks(check=True, **CLOSED, expectations=[SERVED]))
    task.start()
    task.join()
    deadline = time.monotonic() + 20
    while list(folder.iterdir()) or subprocess.run(["pgrep", "--full", f"{folder}/"], check=False).returncode == 0:
        assert time.monotonic() < deadline
        time.sleep(0.1)
    assert task.exitcode == -signal.SIGKILL


def test_a_change_that_leaves_no_target_is_rejected(site):
    with pytest.raises(InvalidInput, match="there is no NIC in acl web. The planned change would break this reachability expectation"):
        site.networks(network_nics=[{**SITE["network_nics"][1], "security_acls": []}], expectations=[{**SERVED, "to": ["acl web"]}])


def test_changed_verdicts_are_reported_in_both_directions(site):
    result = site.networks(check=True, **CLOSED, expectations=[{**SERVED, "port": port} for port in (443, 80, 22)], unmet="warn")
    lost, won, same = (each["changes"] for each in result["expectations"])
    assert (
        "(10.10.1.10) does not reach www" in lost[0]
        and won[0] == "c1 eth0 (10.10.1.10) reaches www eth0 (10.10.1.20) on tcp port 80"
        and not same
    )


def test_a_graph_marks_exactly_the_planned_changes(site):
    def marked(change: dict) -> set[str]:
        texts = ElementTree.fromstring(site.networks(check=True, graph="svg", **change)["graph"]).iter("{http://www.w3.org/2000/svg}text")
        return {each.text for each in texts if {"add", "change", "destroy"} & set(each.get("class", "").split())}

    assert marked(MIXED) == {"~ www eth0", "~ apart", "- empty", "- overlay-empty-lr", "+ db2 eth0", "- c3 eth0", "- 203.0.113.6 tcp/443"}
    assert not marked(SITE)


def test_a_graph_labels_listeners_and_acls(site):
    graph = site.networks(check=True, graph="svg")["graph"]
    assert all(f">{label}" in graph for label in ("forward to 10.10.1.20 port 443<", "load balancer to 10.10.1.10", "ACL web<"))
