# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The application role of the roles guide with each ansible-core, on real databases and simulated hosts."""

import json

import pytest

from ..support.cloud import UPLINK, Cloud, network
from ..support.guides import examples

pytestmark = [pytest.mark.once, pytest.mark.integration, pytest.mark.long]
_INVENTORY, (SITE, SHOP), ROLE, _PLAYBOOK = examples("roles")


@pytest.fixture(name="cloud")
def _cloud(short_path, schema_root, monkeypatch):
    cloud = Cloud(short_path, schema_root, hosts=2, instances=0, networks=2)
    cloud.register_chassis()
    cloud.variables["ovn_uplinks"] = [{**UPLINK, "ipv4_routes": ["198.18.1.48/29"]}]
    inventory = cloud.inventory
    monkeypatch.setattr(cloud, "inventory", lambda: {**inventory(), "hypervisors": {"hosts": dict.fromkeys(cloud.hosts)}})
    monkeypatch.setenv("OVN_NB_DB", cloud.northbound.endpoint)
    (short_path / "roles/webapp/tasks").mkdir(parents=True)
    (short_path / "roles/webapp/tasks/main.yml").write_text(json.dumps(ROLE))
    yield cloud
    cloud.stop()


def connect(name, **nic):
    instances = [{"name": name, "host": "{{ inventory_hostname }}", "nics": [{"netns": "job", **nic}]}]
    return {"include_role": {"name": "overlay.ovn.instance_nic"}, "vars": {"ovn_instances": instances}}


def balancers(cloud):
    with cloud.northbound.session() as session:
        return {
            vip: backends
            for row in session.read([{"op": "select", "table": "Load_Balancer", "where": [], "columns": ["_uuid", "vips"]}])[0]
            for vip, backends in row["vips"].items()
        }


def test_the_role_is_deployed_previewed_and_removed(cloud):
    def play(*plays, options=(), status=0):
        run = cloud.play([each if each is SITE else {**each, "gather_facts": False} for each in plays], *options)
        assert run.status == status, run.text[-4000:]
        return run.text

    play(SITE, SHOP)
    deployed = balancers(cloud)
    assert deployed["198.18.1.50:80"].count(",") == 1
    cloud.variables["ovn_networks"].append(network(2))
    cloud.variables["ovn_network_acls"].append({"name": "jobs"})
    applications = [
        {"role": "webapp", "webapp_name": name, "webapp_network": f"net{number}", "webapp_address": f"198.18.1.5{number}"}
        for number, name in ((1, "wiki"), (2, "blog"))
    ]
    jobs = [{"hosts": "h1", "tasks": [connect("job", network="net2", security_acls=[acl])]} for acl in ("jobs", "josb")]
    text = play(SITE, {**SHOP, "roles": applications}, *jobs, options=["--check", "-e", "ovn_prune=true"], status=2)
    assert text.count("fatal:") == 1 and "'josb'" in text and balancers(cloud) == deployed, text[-4000:]
    play(SHOP, options=["-e", "webapp_state=absent"])
    assert not balancers(cloud)


def test_a_loop_warns_when_a_host_takes_the_instance_of_another(cloud):
    task = {**connect("{{ item.name }}", network="net0"), "loop": [{"name": "job", "owner": "{{ inventory_hostname }}"}]}
    run = cloud.play([{"hosts": "ovn_chassis", "gather_facts": False, "roles": ["overlay.ovn.network"], "tasks": [task]}])
    text = " ".join(run.text.split())
    assert run.status == 0 and ("job from h0 to h1" in text or "job from h1 to h0" in text), run.text[-4000:]
