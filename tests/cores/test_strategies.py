# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""No strategy makes the members of a database cluster restart at the same time."""

import pytest

CENTRAL = {f"db{number}": f"198.18.0.{number}" for number in (1, 2, 3)}


def member(host, behind):
    databases = []
    for name, port in (("OVN_Northbound", 6641), ("OVN_Southbound", 6642)):
        servers = [{"id": other, "address": f"tcp:{address}:{port + 2}", "self": other == host} for other, address in CENTRAL.items()]
        databases.append(
            {
                "name": name,
                "model": "clustered",
                "has_rows": True,
                "running": True,
                "cluster_id": "c1",
                "server_id": host,
                "term": 1,
                "address": f"tcp:{CENTRAL[host]}:{port + 2}",
                "status": "cluster member",
                "role": "leader" if host == "db1" else "follower",
                "leader": "db1",
                "servers": servers,
                "connections": [],
                "remotes": [f"ptcp:{port}:{CENTRAL[host]}"],
            }
        )
    return {"databases": databases, "behind": behind}


def form_cluster(cloud, behind=("OVN_Northbound",)):
    cloud.centrals = {host: {"ovn_central_address": address} for host, address in CENTRAL.items()}
    cloud.variables["scale_members"] = {host: member(host, behind) for host in CENTRAL}


def restarts(run):
    return sum("Restart the OVN central services" in each["within"] for each in run.modules)


def role(**keywords):
    return [{"hosts": "ovn_central", "gather_facts": False, "roles": ["overlay.ovn.central"], **keywords}]


@pytest.fixture(autouse=True)
def free_strategy(monkeypatch):
    monkeypatch.setenv("ANSIBLE_STRATEGY", "free")


def test_the_site_playbook_restarts_each_member_once(cloud):
    form_cluster(cloud)
    run = cloud.play("site.yml", "--tags=central")
    assert (run.status, restarts(run)) == (0, 3), run.text


def test_the_playbooks_keep_mitogen(cloud, monkeypatch, tmp_path):
    (tmp_path / "mitogen_linear.py").write_text("from ansible.plugins.strategy.linear import StrategyModule\nprint('Mitogen is loaded')\n")
    monkeypatch.setenv("ANSIBLE_STRATEGY_PLUGINS", str(tmp_path))
    monkeypatch.setenv("ANSIBLE_STRATEGY", "mitogen_linear")
    run = cloud.play("validate.yml")
    assert run.status == 0 and "Mitogen is loaded" in run.text, run.text


@pytest.mark.parametrize("keywords", [{}, pytest.param({"strategy": "host_pinned"}, marks=pytest.mark.long)])
def test_the_role_restarts_nothing_unless_the_hosts_wait_for_each_other(cloud, keywords):
    form_cluster(cloud)
    run = cloud.play(role(**keywords))
    assert (run.status, run.on("_host_config")) == (2, []) and "strategy: linear" in run.text, run.text


@pytest.mark.long
@pytest.mark.parametrize(("keywords", "behind", "count"), [({"strategy": "{{ 'linear' }}"}, ["OVN_Northbound"], 3), ({}, [], 0)])
def test_the_role_runs_if_that_is_safe(cloud, keywords, behind, count):
    form_cluster(cloud, behind)
    run = cloud.play(role(**keywords))
    assert (run.status, restarts(run)) == (0, count), run.text
