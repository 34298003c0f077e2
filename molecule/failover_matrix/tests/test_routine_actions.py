# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Maintenance moves no traffic to a broken gateway, and partial runs create networks that work."""

import json

import pytest
from hardware import powered_off
from lab import comes_true, host, rows, variables
from matrix_lab import DOWN, MATRIX

from ansible_collections.overlay.ovn.plugins.plugin_utils.runtime.feature_classes import SITE_TAGS

pytestmark = pytest.mark.parametrize("layout", ["cold_standby"])
REFUSAL = "would have no working gateway"
WEB = {"protocol": "tcp", "listen_port": "80"}
NEW = {
    "ovn_network_address_sets": [{"name": "clients", "addresses": ["198.18.0.0/15", "10.0.0.0/8"]}],
    "ovn_network_acls": [{"name": "web", "ingress": [{"action": "allow", "source": "$clients"}], "egress": [{"action": "allow"}]}],
    "ovn_networks": [
        {"name": "net5", "network": "UPLINK", "ipv4_address": "10.10.5.1/24", "ipv4_nat": True, "security_acls": ["web"]},
        {"name": "net6", "network": "ovnbr0", "ipv4_address": "10.10.6.1/24", "ipv4_nat": True},
    ],
    "ovn_instances": [
        {
            "name": f"c{number}",
            "host": "host1",
            "nics": [{"network": f"net{number}", "netns": f"c{number}", "configure_netns": True, "ipv4_address": f"10.10.{number}.10"}],
        }
        for number in (5, 6)
    ],
    "ovn_network_forwards": [
        {"network": "net5", "listen_address": "198.18.1.53", "ports": [{**WEB, "target_instance": "c5"}]},
        {"network": "net6", "host": "host2", "listen_address": "198.18.0.12", "ports": [{**WEB, "target_instance": "c6"}]},
    ],
    "ovn_network_load_balancers": [
        {
            "network": "net5",
            "listen_address": "198.18.1.54",
            "backends": [{"name": "c5", "target_address": "10.10.5.10"}],
            "ports": [{**WEB, "target_backend": ["c5"]}],
        }
    ],
    "ovn_network_peers": [{"network": "net5", "target_network": "net6"}],
}


def members():
    return sorted(row["_uuid"] for row in rows("ovn-nbctl", "ha_chassis", "_uuid"))


def with_new_resources():
    current = variables(MATRIX / "inventory")
    return "-e", json.dumps({name: [*current.get(name, ()), *added] for name, added in NEW.items()})


def assert_outbound_traffic():
    for instance, address in (("c5", "198.18.1.1"), ("c6", "198.18.0.1"), ("c5", "10.10.6.10")):
        command = f"ip netns exec {instance} ping -c 1 -W 1 {address}"
        assert comes_true(lambda command=command: host("host1").run(command).rc == 0), command


@pytest.fixture(name="pruned")
def pruned_fixture(site):
    yield
    host("host1").run("systemctl stop web-c5 web-c6")
    # The first run claims the resources that a role has created for the inventory.
    site.play("site", "--tags", "networks", *with_new_resources())
    site.play(
        "site",
        "-e",
        json.dumps(
            {
                "ovn_prune": True,
                "ovn_prune_allow_empty": True,
                "ovn_prune_max_deletes": 100,
                **dict.fromkeys(NEW.keys() - variables(MATRIX / "inventory").keys(), []),
            }
        ),
    )


@pytest.mark.usefixtures("pruned")
def test_tags_create_working_resources(site):
    before = members()
    site.play("site", "--tags", ",".join(SITE_TAGS - {"networks", "nics"}), *with_new_resources())
    assert "net5" in site.play("site", "--tags", "nics", *with_new_resources(), fails=True).text
    assert members() == before
    for tag in ("networks", "nics"):
        site.play("site", "--tags", tag, *with_new_resources())
    assert_outbound_traffic()
    server = "import socket, time; server = socket.create_server(('', 80)); time.sleep(600)"
    for instance in ("c5", "c6"):
        host("host1").check_output(f"systemd-run --unit=web-{instance} ip netns exec {instance} python3 -c %s", server)
    for address in ("198.18.1.53", "198.18.1.54", "198.18.0.12"):
        client = f"import socket; socket.create_connection(('{address}', 80), 2)"
        assert comes_true(lambda client=client: host("outside").run("python3 -c %s", client).rc == 0), address
    complete = site.play("site", *with_new_resources())
    assert not any(complete.changed.values()), complete.text[-3000:]


def test_a_dead_standby_takes_no_networks(site):
    before = members()
    options = "-e", "ovn_hosts=host1 ovn_wait_timeout=15 ovn_decommission_confirm=true"
    with powered_off("host2"):
        with site.measuring("refused evacuation and decommissioning", DOWN, 1):
            for playbook in ("evacuate", "decommission"):
                run = site.play(playbook, *options, fails=True)
                assert REFUSAL in run.text and not any(run.changed.values()), run.text[-3000:]
        assert members() == before
    site.await_health()


def test_an_upgrade_starts_only_with_working_uplinks(site):
    options = "-e", "ovn_manage_packages=false ovn_upgrade_timeout=30"
    # A replaced program makes the playbook restart Open vSwitch.
    host("host1").check_output(
        'file=$(realpath /usr/sbin/ovs-vswitchd) && cp -p "$file" "$file.new" && echo >> "$file.new" && mv "$file.new" "$file"'
    )
    host("host2").check_output("ovs-vsctl set Open_vSwitch . external_ids:ovn-cms-options=overlay_failed_uplinks=UPLINK")
    try:
        run = site.play("upgrade", *options, fails=True)
    finally:
        host("host2").check_output("ovs-vsctl remove Open_vSwitch . external_ids ovn-cms-options")
    assert REFUSAL in run.text and not any(run.changed.values()), run.text[-3000:]
    site.play("upgrade", *options)
    site.await_health()


@pytest.mark.usefixtures("pruned")
def test_the_network_role_needs_no_uplink_role(site, tmp_path):
    playbook = tmp_path / "play.yml"
    playbook.write_text(json.dumps([{"hosts": "ovn_chassis", "roles": ["overlay.ovn.network", "overlay.ovn.instance_nic"]}]))
    site.play(playbook, *with_new_resources())
    assert_outbound_traffic()


def test_the_tag_chassis_does_not_rename_an_only_gateway(site, tmp_path):
    inventory = tmp_path / "renamed.json"
    inventory.write_text(json.dumps({"all": {"hosts": {"host2": {"ovn_system_id": "node2"}}}}))
    run = site.play("site", f"--inventory={inventory}", "--tags", "chassis", "-e", "ovn_chassis_force=true", fails=True)
    assert "ovn_system_id: renaming host2" in run.text and not any(run.changed.values()), run.text[-3000:]
