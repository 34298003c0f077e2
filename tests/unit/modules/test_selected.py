# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""No playbook ends green with nothing done: whatever --limit, --tags or an inventory leaves of it, it works or says what is wrong."""

from __future__ import annotations

import importlib.util

import pytest

from ...support.cloud import DOWN, PLACE, Cloud

pytestmark = [pytest.mark.once, pytest.mark.skipif(importlib.util.find_spec("ansible") is None, reason="playbooks are Ansible's")]

# All but the one that has nothing to do with hosts.
PLAYBOOKS = sorted(path.name for path in (PLACE / "playbooks").glob("*.yml") if path.stem != "awx")
# What each must be told.
ASKED = {
    "evacuate.yml": ("-e", "ovn_hosts=h1"), "return_to_service.yml": ("-e", "ovn_hosts=h1"), "instances.yml": ("-e", "ovn_only=c0"),
    "explain.yml": ("-e", "ovn_from=c0", "-e", "ovn_to=outside"),
    "undo.yml": ("-e", "ovn_undo=last"), "decommission.yml": ("-e", "ovn_hosts=h1", "-e", "ovn_decommission_confirm=true"),
}
# The one that can run for some hosts.
PARTIAL = "site.yml"


@pytest.fixture(scope="module")
def cloud(tmp_path_factory, schema_root):
    made = Cloud(tmp_path_factory.mktemp("c"), schema_root, hosts=2, instances=2, networks=1)
    yield made
    made.stop()


def refused(cloud: Cloud, playbook: str, *arguments: str) -> str:
    """What a run says that fails, and has changed nothing."""
    run = cloud.play(playbook, *ASKED.get(playbook, ()), *arguments)
    assert run.status != 0 and "changed: [" not in run.text and not run.modules, run.text
    return " ".join(run.text.split())


def sample(playbooks, *quick):
    """All playbooks share their first tasks, so most of them run only in make test-release."""
    return [pytest.param(name, marks=() if name in quick else pytest.mark.long) for name in playbooks]


@pytest.mark.parametrize("playbook", sample(PLAYBOOKS, "site.yml"))
def test_tags_that_select_nothing(cloud, playbook):
    assert "Unknown tag nonsense." in refused(cloud, playbook, "--tags", "nonsense", "--limit", "h1")


@pytest.mark.parametrize(("playbook", "tag"), [("evacuate.yml", "tagged"), (PARTIAL, "always")])
@pytest.mark.long
def test_tags_that_select_nothing_but_this_check(cloud, playbook, tag):
    assert f"Unknown tag {tag}." in refused(cloud, playbook, "--tags", tag)


def test_tags_and_a_limit_that_have_nothing_in_common(cloud):
    assert "--limit central matches no chassis" in refused(cloud, PARTIAL, "--tags", "networks", "--limit", "central")


@pytest.mark.parametrize("playbook", sample(["evacuate.yml", "return_to_service.yml", "decommission.yml"], "evacuate.yml"))
def test_a_host_that_nobody_knows(cloud, playbook):
    run = cloud.play(playbook, *ASKED[playbook], "-e", "ovn_hosts=hots1")
    assert run.status != 0 and "hots1" in run.text and "changed: [" not in run.text, run.text


def test_tags_that_are_skipped(cloud):
    """The play that finds evacuated hosts would be skipped with any of the parts that it is for."""
    told = refused(cloud, PARTIAL, "--skip-tags", "notest,networks,nics")
    assert "--tags central,chassis,uplinks,ovn_" in told and "Nothing was changed." in told


@pytest.mark.parametrize("playbook", sample([each for each in PLAYBOOKS if each != PARTIAL], "teardown.yml"))
def test_a_limit_that_leaves_out_what_is_needed(cloud, playbook):
    assert "without --limit h1" in refused(cloud, playbook, "--limit", "h1")


@pytest.mark.parametrize("playbook", sample(["explain.yml", "evacuate.yml"], "evacuate.yml"))
def test_a_limit_that_leaves_out_nobody(cloud, playbook):
    """As that of ansible-rulebook, which always says one."""
    run = cloud.play(playbook, *ASKED[playbook], "--check", "--limit", "all")
    assert run.modules and "without --limit" not in run.text, run.text


@pytest.mark.long
def test_a_limit_of_hosts_that_have_no_part_in_it(cloud):
    cloud.strangers = ["web1"]
    told = refused(cloud, PARTIAL, "--limit", "web1")
    assert "--limit web1 matches no central" in told


@pytest.mark.long
def test_a_limit_of_one_chassis(cloud):
    assert cloud.play(PARTIAL).status == 0
    run = cloud.play(PARTIAL, "--limit", "h1")
    assert run.status == 0 and run.on("chassis") == ["h1"], run.text


def test_a_central_host_that_is_no_chassis_is_in_the_summary(cloud):
    """Who approves a run by it would not hear of databases that restart."""
    run = cloud.play(PARTIAL, "--limit", "central", "--tags", "central")
    assert run.status == 0 and "Networks: not checked." in run.text, run.text


@pytest.mark.long
def test_a_limit_while_the_first_central_host_is_down(cloud, monkeypatch):
    """Nobody has asked the central hosts anything when such a run begins."""
    monkeypatch.setattr(cloud, "centrals", {"central1": DOWN, "central2": {}})
    run = cloud.play(PARTIAL, "--limit", "h1")
    assert run.status == 0 and run.on("chassis") == ["h1"], run.text


@pytest.mark.parametrize("playbook", sample(PLAYBOOKS, "site.yml"))
def test_groups_that_are_empty(cloud, playbook):
    told = refused(cloud, playbook, "-e", "ovn_central_group=nobody", "-e", "ovn_chassis_group=nobody", "-e", "ovn_dns_group=nobody")
    assert "nobody" in told


OTHERS = [{"hosts": "web1", "gather_facts": False, "tags": ["web"], "tasks": [{"ansible.builtin.debug": {"msg": "The web is served"}}]},
          {"import_playbook": str(PLACE / "playbooks" / PARTIAL), "tags": ["ovn"]}]


@pytest.mark.parametrize("arguments", [("--tags", "web"), ("--limit", "web1")])
def test_a_run_for_other_parts_of_a_site(cloud, arguments):
    """Who imports the playbook into his own runs that for his web servers alone."""
    cloud.strangers = ["web1"]
    run = cloud.play(OTHERS, *arguments)
    assert run.status == 0 and "The web is served" in run.text and not run.modules, run.text


@pytest.mark.parametrize(("tag", "hosts"), [pytest.param("ovn", ["h0", "h1"], marks=pytest.mark.long), ("networks", [])])
def test_a_part_of_a_site_that_imports_this_one(cloud, tag, hosts):
    """By a tag that he gave the whole playbook, or by one of its own."""
    run = cloud.play(OTHERS, "--tags", tag)
    assert run.status == 0 and "The web is served" not in run.text and "PLAY [Configure networks" in run.text, run.text
    assert run.on("nics") == hosts
