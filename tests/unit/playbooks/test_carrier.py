# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The maintenance playbooks and a gateway without carrier. The databases are real, and the hosts' answers are simulated."""

from __future__ import annotations

import json
import subprocess

import pytest

from ...support.cloud import DOWN, UPLINK, Cloud, network
from ...support.upgrade_states import membership, site
from ..health.conftest import run

pytestmark = pytest.mark.once
REFUSAL = "Moving the gateway of net0 to {} would cut off"


class Site(Cloud):
    """The network prefers h0, then h1, then h2. Their system IDs are id-h0 and so on."""

    def __init__(self, folder, schema_root):
        super().__init__(folder, schema_root, hosts=3, instances=0, networks=1)
        self.down = []
        self.connections = {"nb_connection": [self.northbound.endpoint], "sb_connection": [self.northd.southbound.endpoint]}
        names = [f"id-{host}" for host in self.hosts]
        self.variables.update(ovn_system_id="id-{{ inventory_hostname }}", ovn_networks=[{**network(0), "chassis_order": names}])
        for number, name in enumerate(names, 1):
            self.southbound("chassis-add", name, "geneve", f"198.18.4.{number}")
        deployed = {**network(0), "security_acls": [], "chassis": names, "chassis_order": names}
        run("networks", uplinks=[UPLINK], networks=[deployed], origin="inventory", wait="sb", **self.connections)
        # No ovn-controller confirms a change.
        option = ("set", "NB_Global", ".", "options:enable_chassis_nb_cfg_update=false")
        subprocess.run(["ovn-nbctl", f"--db={self.northbound.endpoint}", *option], check=True)
        self.activate("h0")

    def southbound(self, *command):
        subprocess.run(["ovn-sbctl", f"--db={self.northd.southbound.endpoint}", *command], check=True)

    def activate(self, host):
        port = "cr-overlay-net0-lr-lrp-ext"
        self.southbound("lsp-unbind", port, "--", "lsp-bind", port, f"id-{host}")

    def evacuate(self, host, successor):
        run("chassis_membership", name=f"id-{host}", state="evacuated", force=True, **self.connections)
        self.activate(successor)

    def info(self):
        return run("networks_info", document_only=True, membership=True, **self.connections)

    def members(self):
        return [each["name"] for each in self.info()["membership"]["gateways"][0]["chassis"]]

    def inventory(self):
        inventory = super().inventory()
        for host in self.down:
            inventory["all"]["children"]["ovn_chassis"]["hosts"][host].update(DOWN)
        return inventory

    def maintain(self, book, *options, failed, **variables):
        interfaces = [{"name": "eth1", "state": "no carrier"}]
        carriers = {
            host: {
                "system_id": f"id-{host}",
                "uplinks": {"UPLINK": {"state": "failed" if host == failed else "up", "interfaces": interfaces}},
            }
            for host in self.hosts
        }
        health = {host: {"carrier": each} for host, each in carriers.items()}
        return self.play(book, *options, "-e", json.dumps({"scale_health": health, **variables}))

    def upgrade(self, *options, failed, **variables):
        """With privilege escalation, the database modules are simulated too."""
        states = site("25.03.0", "26.03.1", central="a", chassis="012")
        gateways = membership({f"id-h{name}": {} for name in "012"}, "")
        gateways["gateways"] = self.gateways
        states = {"central" if name == "a" else f"h{name}": state for name, state in states.items()}
        for host, state in states.items():
            state.update(
                registered=[f"id-{each}" for each in self.hosts], settings={"system-id": f"id-{host}"} if state["settings"] else {}
            )
        answers = {
            "overlay.ovn.upgrade_info": {host: {"state": state} for host, state in states.items()},
            "overlay.ovn.chassis_membership_info": dict.fromkeys(states, gateways),
            "overlay.ovn.networks_info": dict.fromkeys(states, self.info()),
            "overlay.ovn.upgrade_step": dict.fromkeys(states, {"maintenance": True}),
        }
        become = {"ansible_become": True, "ansible_become_user": "nobody"}
        return self.maintain("upgrade.yml", *options, failed=failed, scale_answers=answers, **become, **variables)


@pytest.fixture
def cloud(short_path, schema_root):
    created = Site(short_path, schema_root)
    created.gateways = created.info()["membership"]["gateways"]
    yield created
    created.stop()


def test_evacuate_fails_before_any_change(cloud):
    done = cloud.maintain("evacuate.yml", failed="h1", ovn_hosts="h0")
    assert done.status == 2 and REFUSAL.format("h1") in done.text and len(cloud.members()) == 3, done.text


@pytest.mark.long
def test_site_moves_no_network_to_an_uplink_without_carrier(cloud):
    other = {"name": "OTHER", "parent": "eth2", "ipv4_gateway": "198.18.2.1/24", "ipv4_ovn_ranges": ["198.18.2.100-198.18.2.120"]}
    cloud.variables["ovn_uplinks"] = [UPLINK, other]
    cloud.variables["ovn_networks"][0]["network"] = "OTHER"
    dead = {"state": "failed", "interfaces": [{"name": "eth2", "state": "no carrier"}]}
    # The state of a managed bridge is unknown too.
    uplinks = {"UPLINK": {"state": "unknown", "interfaces": []}, "OTHER": dead}
    health = {host: {"carrier": {"system_id": f"id-{host}", "uplinks": uplinks}} for host in cloud.hosts}
    options = ("-e", json.dumps({"scale_health": health, "ovn_gateway_tunnel_test": False}))
    done = cloud.play("site.yml", *options)
    assert done.status == 2 and "Moving net0 to another uplink of h0" in done.text, done.text
    assert cloud.info()["document"]["networks"][0]["network"] == "UPLINK"
    cloud.play("site.yml", *options, "-e", "ovn_networks_force=true")
    assert cloud.info()["document"]["networks"][0]["network"] == "OTHER"


@pytest.mark.long
def test_decommission_fails_before_any_change(cloud):
    done = cloud.maintain("decommission.yml", failed="h1", ovn_hosts="h0", ovn_decommission_confirm=True)
    assert done.status == 2 and REFUSAL.format("h1") in done.text and len(cloud.members()) == 3 and not done.on("chassis"), done.text


@pytest.mark.long
def test_a_failed_move_ends_decommission_while_a_central_host_is_down(cloud):
    cloud.centrals = {"central": {}, "central2": {}, "central3": DOWN}
    done = cloud.maintain("decommission.yml", failed="h1", ovn_hosts="h0", ovn_decommission_confirm=True)
    assert done.status and REFUSAL.format("h1") in done.text and not done.on("chassis") and not done.on("uplink"), done.text


@pytest.mark.long
def test_decommission_keeps_the_hosts_if_the_move_never_starts(cloud):
    answers = {"overlay.ovn.survey": {"central": {"failed": True, "msg": "Missing sudo password"}}}
    done = cloud.maintain("decommission.yml", failed=None, ovn_hosts="h0", ovn_decommission_confirm=True, scale_answers=answers)
    assert done.status == 2 and len(cloud.members()) == 3 and not done.on("chassis") and not done.on("uplink"), done.text


@pytest.mark.long
def test_an_unreachable_successor_is_not_a_failed_host(cloud):
    cloud.down = ["h1"]
    done = cloud.maintain("evacuate.yml", "--check", failed="h1", ovn_hosts="h0")
    assert done.status == 0 and "Cannot read the uplinks of h1" in done.text, done.text
    assert not any(text in done.text for text in ("Not updated", "Cannot reach", "ignoring", "not checked.")), done.text


@pytest.mark.long
def test_a_dead_gateway_moves_anyway_and_loses_its_backends(cloud):
    cloud.down = ["h0"]
    done = cloud.maintain("evacuate.yml", "--check", failed="h1", ovn_hosts="h0")
    dropping = done.text.partition("backends of dead hosts out of service")[2].partition("TASK")[0]
    assert done.status == 0 and not done.on("health_info") and "ok: " in dropping, done.text


@pytest.mark.long
def test_a_successor_outside_the_limit_is_read(cloud):
    tasks = [{"import_role": {"name": "overlay.ovn.network", "tasks_from": "evacuate"}}]
    book = [{"hosts": "ovn_chassis", "gather_facts": False, "tasks": tasks}]
    assert REFUSAL.format("h1") in cloud.maintain(book, "--limit", "h0", failed="h1").text
    done = cloud.maintain(book, "--limit", "h0", "--check", failed="h2")
    assert done.status == 0, done.text


@pytest.mark.long
def test_a_host_that_a_condition_excludes_can_take_over(cloud):
    task = {"import_role": {"name": "overlay.ovn.network", "tasks_from": "evacuate"}, "when": "inventory_hostname == 'h0'"}
    done = cloud.maintain([{"hosts": "h0,h1", "gather_facts": False, "tasks": [task]}], "--check", failed="h2")
    assert done.status == 0, done.text


@pytest.mark.long
@pytest.mark.parametrize("book", ["evacuate.yml", "decommission.yml"])
def test_a_host_without_carrier_leaves_before_the_active_gateway(cloud, book):
    # No ovn-controller takes the network over, so the playbook ends with a timeout.
    done = cloud.maintain(book, failed="h1", ovn_hosts="h0,h1", ovn_wait_timeout=1, ovn_decommission_confirm=True)
    first = "without carrier before the others" if book == "evacuate.yml" else "Permanently remove the chassis"
    assert done.text.partition(first)[2].partition("changed: ")[2].startswith(("[h1", "[central] => (item=id-h1")), done.text


@pytest.mark.long
def test_return_to_service_leaves_the_host_evacuated(cloud):
    cloud.evacuate("h0", "h1")
    options = {"failed": "h0", "ovn_hosts": "h0", "ovn_gateway_tunnel_test": False}
    done = cloud.maintain("return_to_service.yml", **options)
    assert done.status == 2 and REFUSAL.format("h0") in done.text and cloud.info()["membership"]["evacuated"] == ["id-h0"], done.text
    done = cloud.maintain("return_to_service.yml", "--check", **options)
    assert done.status == 0 and REFUSAL.format("h0") in done.text, done.text


@pytest.mark.long
def test_upgrade_fails_before_any_change(cloud):
    done = cloud.upgrade(failed="h1")
    steps = {each["args"]["step"] for each in done.modules if each["module"].endswith("upgrade_step")}
    assert done.status == 2 and REFUSAL.format("h1") in done.text and steps == {"resume"}, done.text
    done = cloud.upgrade("--check", failed="h2")
    assert done.status == 0, done.text


@pytest.mark.long
def test_upgrade_does_not_return_a_host_that_lost_its_carrier(cloud):
    cloud.evacuate("h0", "h1")
    done = cloud.upgrade(failed="h0")
    states = [each["args"].get("state", "present") for each in done.modules if each["module"].endswith(".chassis_membership")]
    assert done.status == 2 and REFUSAL.format("h0") in done.text and "present" not in states, done.text
