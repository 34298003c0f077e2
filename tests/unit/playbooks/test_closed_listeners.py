# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""A run must not move the southbound listeners without reconfiguring the chassis."""

from __future__ import annotations

import importlib.util
import json

import pytest

from ansible_collections.overlay.ovn.plugins.plugin_utils.cluster.listeners import OWNER

from ...support.cloud import Cloud
from ...support.southbound import bind_ports

pytestmark = [pytest.mark.once, pytest.mark.skipif(importlib.util.find_spec("ansible") is None, reason="playbooks are Ansible's")]
TLS = ("-e", "ovn_tls=true")


@pytest.fixture(name="cloud", scope="module")
def _cloud(tmp_path_factory, schema_root):
    """Two chassis are connected to the databases over plain TCP."""
    made = Cloud(tmp_path_factory.mktemp("c"), schema_root, hosts=2, instances=2, networks=1)
    bind_ports(made)
    yield made
    made.stop()


@pytest.fixture(autouse=True)
def _sockets(cloud, monkeypatch):
    """The sockets are at the paths of a central host."""
    monkeypatch.setenv("OVN_NB_DB", cloud.northbound.endpoint)
    monkeypatch.setenv("OVN_SB_DB", cloud.northd.southbound.endpoint)


def test_tls_is_rejected_if_chassis_would_not_be_reconfigured(cloud):
    run = cloud.play("site.yml", *TLS, "--limit", "central,h0")
    assert run.status != 0 and not run.on("_certificates"), run.text
    said = " ".join(run.text.split())
    assert "chassis: h1 (excluded from this run)." in said and "listening on ptcp:6642:198.18.0.1" in said


@pytest.mark.long
@pytest.mark.parametrize("tags", ["central,chassis", pytest.param("all,central", marks=pytest.mark.long)])
def test_a_run_that_reconfigures_all_chassis_is_accepted(cloud, tags):
    run = cloud.play("site.yml", *TLS, "--tags", tags)
    assert run.status == 0 and set(run.on("chassis")) == {"h0", "h1"}, run.text


def listening(target: str, owner: str | None = None) -> dict:
    """Return the state of a southbound database whose listeners are configured by rows."""
    rows = [{"target": target, "owner": owner, "role": "ovn-controller"}]
    database = {"name": "OVN_Southbound", "remotes": ["db:OVN_Southbound,SB_Global,connections"], "connections": rows}
    return {"scale_answers": {"overlay.ovn.cluster_info": {"central": {"databases": [database]}}}}


def test_a_run_without_chassis_is_rejected_only_if_it_closes_a_port(cloud):
    closed = {"ovn_central_options": ["--db-sb-create-insecure-remote=no"]}
    cases = [
        {},
        {"ovn_tls": True, "ovn_central_force": True},
        listening("ptcp:6642"),
        {**closed, **listening("pssl:6642:198.18.0.1", OWNER)},
    ]
    role = {"name": "overlay.ovn.central", "tasks_from": "preflight"}
    plays = [{"hosts": "central", "tasks": [{"ansible.builtin.include_role": role, "vars": its}]} for its in cases]
    run = cloud.play(plays, "--limit", "central")
    assert run.status != 0 and len(run.on("cluster_info")) == 1 + len(cases), run.text
    assert "listening on pssl:6642:198.18.0.1" in " ".join(run.text.split())


@pytest.mark.long
def test_a_returning_host_gets_its_certificate_and_check_mode_works_without_it(cloud):
    chassis = {"differs": False, "usable": False, "reason": "", "common_name": ""}
    missing = json.dumps({"scale_answers": {"overlay.ovn._certificates": {"h1": {"certificates": {"chassis": chassis}}}}})
    run = cloud.play("return_to_service.yml", *TLS, "--check", "-e", missing, "-e", "ovn_hosts=h1", "-e", "ovn_wait_timeout=1")
    assert run.on("_certificates") and run.on("chassis") == ["h1"], run.text
    assert "sb_connection" not in next(each for each in run.modules if each["module"].endswith(".chassis"))["options"]
