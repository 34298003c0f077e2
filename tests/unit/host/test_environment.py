# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Host modules explain fake bridges, unknown chassis keys and network managers, and treat unusual names as text."""

from __future__ import annotations

import subprocess

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.errors import InvalidInput
from ansible_collections.overlay.ovn.plugins.module_utils.host.chassis.keys import chassis_name, unknown_key_warnings
from ansible_collections.overlay.ovn.plugins.module_utils.host.links.actions import WriteFile

from .uplinks import PHYSICAL, link

pytestmark = pytest.mark.once


def test_fake_bridges_are_rejected(host):
    host.run("bridge", name="br0", datapath_type="netdev")
    subprocess.run(["ovs-vsctl", f"--db={host.server.endpoint}", "--timeout=20", "add-br", "v10", "br0", "10"], check=True)
    for task, path, options in [
        ("bridge", "name", {"name": "v10"}),
        ("bridge", "name", {"name": "v10", "state": "absent"}),
        ("port", "bridge", {"name": "p", "bridge": "v10"}),
        ("port", "bridge", {"name": "p", "bridge": "v10", "state": "absent"}),
        ("bond", "bridge", {"name": "p", "bridge": "v10", "state": "absent"}),
        ("patch", "peer_bridge", {"name": "p", "bridge": "br0", "peer": "q", "peer_bridge": "v10"}),
        ("uplink", "parent", {**PHYSICAL, "parent": "v10"}),
    ]:
        with pytest.raises(InvalidInput, match=f"^{path}: v10 .*fake bridge.*10 on br0"):
            host.run(task, **options)
    assert "fake bridge" in host.run("mapping", network="net", bridge="v10")["warnings"][0]
    assert host.names("Port") == {"br0", "v10"}


@pytest.mark.parametrize(
    ("column", "key", "hint"),
    [
        ("external_ids", "ovn-bridge-mapping", "bridge_mappings"),
        ("external_ids", "ovn-encap-port", "option encap_"),
        ("external_ids", "ovn_remote", "ovn-remote"),
        ("external_ids", "hw-offload", "hw_offload"),
        ("other_config", "ovn-monitor-all", "monitor_all"),
    ],
)
def test_unknown_chassis_keys_get_a_suggestion(column, key, hint):
    (warning,) = unknown_key_warnings({"external_ids": None, "other_config": None, column: {key: "x"}}, "host1")
    assert warning.startswith(f"{column}.{key}: ") and hint in warning


def test_custom_per_chassis_and_deleted_keys_get_no_warning():
    external_ids = {"rack": "7", "ovn-encap-ip-host1": "198.18.0.1", "ovn-typo": None}
    assert not unknown_key_warnings({"external_ids": external_ids, "other_config": {"flow-limit": "9"}}, "host1")


def test_networkd_settings_that_conflict_with_an_uplink(host):
    host.card("eth1")
    network, state = host.folder / "10-uplink-test.network", host.folder / "run/systemd/netif/links" / str(link("eth1").index)
    state.parent.mkdir(parents=True)
    state.write_text(f"ADMIN_STATE=configured\nNETWORK_FILE={network}\n")
    network.write_text("[Link]\nMTUBytes=9000\n[Network]\nDHCP=ipv4\n")
    (warning,) = host.run("uplink", True, **PHYSICAL, mtu=1400)["warnings"]
    assert warning.startswith("parent: ") and "DHCP=ipv4, LinkLocalAddressing=ipv6, MTUBytes=9000" in warning
    network.write_text("[Link]\nMTUBytes=1400\n[Network]\n#DHCP=ipv4\nLinkLocalAddressing=no\n")
    assert not host.run("uplink", True, **PHYSICAL, mtu=1400)["warnings"]


@pytest.mark.parametrize("text", ["plain", "-n", "a\\nb \\c", "it's $(true)\n%s"])
def test_the_reported_command_writes_the_same_text(tmp_path, text):
    subprocess.run(["sh", "-c", WriteFile(str(tmp_path / "a b"), text).command()], check=True)
    assert (tmp_path / "a b").read_text() == f"{text}\n"


@pytest.mark.parametrize("name", ["a\\b", "a\rb", 'a"b'])
def test_system_ids_that_ovs_ctl_would_misread_are_rejected(name):
    with pytest.raises(ValueError, match="chassis name"):
        chassis_name(name)
