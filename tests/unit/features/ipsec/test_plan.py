# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Encryption is switched only on request, and only by a run that reaches every chassis in service."""

from __future__ import annotations

from typing import Any

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.errors import InvalidInput
from ansible_collections.overlay.ovn.plugins.plugin_utils.features.ipsec import plan as ipsec

pytestmark = pytest.mark.once
ENCRYPTED = {"ipsec": {"enabled": True, "requested": True}}
CONFIGURED = {"ansible_facts": {"ansible_local": {"ovn_ipsec": {"verified": True}}}}


def plan(setting: Any, second: dict[str, Any] | None = None, **run: Any) -> dict[str, Any]:
    hosts = {
        name: {
            "ovn_ipsec": setting,
            "ovn_encap_ip": ip,
            "ansible_facts": {"interfaces": ["eth0"], "eth0": {"mtu": 1500, "ipv4": {"address": ip}}},
        }
        for name, ip in (("a", "198.18.0.1"), ("b", "198.18.0.2"))
    }
    hosts["b"].update(second or {})
    return ipsec.ipsec_plan(hosts, ipsec.Run(**{"chassis": ["a", "b"], "running": ["a", "b"], "membership": {}, **run}))


@pytest.mark.parametrize(
    ("setting", "arguments", "wanted", "switch"),
    [
        ("true", {"networks": [{"bridge_mtu": 1402}]}, True, True),
        (None, {}, False, False),
        (None, {"membership": ENCRYPTED, "running": ["a"]}, True, False),
        ("false", {"membership": ENCRYPTED}, False, True),
        (True, {"membership": {"evacuated": ["b"]}, "running": ["a"]}, True, True),
        pytest.param(True, {"validate_only": True, "tags": ["networks", "nics"], "running": ["a"]}, True, True, id="lowering the MTU"),
        pytest.param(None, {"second": CONFIGURED}, True, True, id="database lost"),
        pytest.param(None, {"membership": {"ipsec": {"enabled": False, "requested": True}}}, True, True, id="disabled with ovn-nbctl"),
        pytest.param(
            None, {"second": CONFIGURED, "membership": {"ipsec": {"enabled": False, "requested": False}}}, False, False, id="host was away"
        ),
    ],
)
def test_decision(setting: Any, arguments: dict[str, Any], wanted: bool, switch: bool) -> None:
    found = plan(setting, **arguments)
    assert (found["wanted"], found["switch"]) == (wanted, switch)


@pytest.mark.parametrize(
    ("setting", "arguments", "path", "value"),
    [
        ("maybe", {}, "ovn_ipsec", "maybe"),
        ("", {"membership": ENCRYPTED}, "ovn_ipsec", "''"),
        (True, {"second": {"ovn_ipsec": False}}, "ovn_ipsec", "false on b"),
        (True, {"running": ["a"]}, "ovn_ipsec", " b,"),
        (False, {"running": ["a"], "membership": ENCRYPTED}, "ovn_ipsec", " b,"),
        (True, {"membership": {"chassis": [{"name": "lxd7", "registered": True}]}}, "ovn_ipsec", "lxd7"),
        (True, {"tags": ["chassis"]}, "--tags", "--tags"),
        (True, {"validate_only": True, "networks": [{"bridge_mtu": 1403}]}, "ovn_networks[0].bridge_mtu", "1402"),
        (True, {"tls": False}, "ovn_tls", "true"),
        (True, {"networks": [{"bridge_mtu": 1403}]}, "ovn_networks[0].bridge_mtu", "1402"),
        (True, {"second": {"ovn_bridge_datapath_type": "netdev"}}, "ovn_bridge_datapath_type", "netdev"),
        (True, {"second": {"ovn_chassis_settings": {"hw_offload": True}}}, "ovn_chassis_settings.hw_offload", "true"),
        (True, {"second": {"ovn_encap_type": ["geneve", "vxlan"]}}, "ovn_encap_type", "vxlan"),
        (True, {"second": {"ovn_encap_ip": ["198.18.0.2", "198.18.0.3"]}}, "ovn_encap_ip", "198.18.0.3"),
        (True, {"second": {"ovn_system_id": "rack:1"}}, "ovn_system_id", "rack:1"),
        (True, {"second": {"ovn_distribution": "RedHat"}}, "ovn_ipsec", "RedHat"),
    ],
)
def test_rejected(setting: Any, arguments: dict[str, Any], path: str, value: str) -> None:
    with pytest.raises(InvalidInput) as raised:
        plan(setting, **arguments)
    assert [(fault.path, value in fault.message) for fault in raised.value.faults] == [(path, True)]
