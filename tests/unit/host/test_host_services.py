# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Warnings about firewalld and NetworkManager, from command output recorded on Debian 13."""

from __future__ import annotations

import re
from types import SimpleNamespace

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.firewall import firewalld
from ansible_collections.overlay.ovn.plugins.module_utils.host.uplink import network_managers

pytestmark = pytest.mark.once
ZONES = """\
public (default, active)
  target: default
  interfaces:
  sources:
  services: ssh
  ports: 6641-6644/tcp
  rich rules:
\trule family="ipv4" source address="198.18.0.0/24" port port="6081" protocol="udp" accept

trusted
  target: ACCEPT
"""


@pytest.fixture(name="firewall_cmd")
def _firewall_cmd(monkeypatch, tmp_path):
    """Return a function that sets the shell code of firewall-cmd on a host with the address 198.18.0.11."""
    monkeypatch.setattr(firewalld, "RUN_DIRECTORY", tmp_path)
    monkeypatch.setattr(firewalld, "source_address", lambda peer: None if peer == firewalld.ANY_CLIENT else "198.18.0.11")
    monkeypatch.setattr(firewalld, "command_output", lambda *_command: '[{"ifname": "eth0", "addr_info": [{"local": "198.18.0.11"}]}]')
    monkeypatch.setenv("PATH", str(tmp_path), prepend=":")
    (program := tmp_path / "firewall-cmd").touch(0o755)
    return lambda code: program.write_text(f"#!/bin/sh\n{code}\n")


@pytest.mark.parametrize(
    ("trusted", "source", "blocked"),
    [
        ("interfaces: virbr0", "198.18.0.12", ["16642"]),
        ("interfaces: eth0", "198.18.0.12", []),
        ("sources: 198.18.0.0/24", "198.18.0.12", []),
        ("sources: 198.18.0.0/24", "198.18.5.12", ["16642", "6081"]),
        ("sources: ipset:ovn", "198.18.5.12", []),
        ("sources:", "198.18.0.11", []),
        ("sources:", firewalld.ANY_CLIENT, ["16642"]),
    ],
)
def test_firewalld_is_opened_only_for_other_hosts(firewall_cmd, trusted, source, blocked):
    firewall_cmd(
        f"case $1 in --list-all-zones) echo '{ZONES}  {trusted}';; --get-default-zone) echo public;; *=ssh) echo 'ports: 22/tcp';; esac"
    )
    warnings = firewalld.firewalld_warnings({source: ["22/tcp", "6643/tcp", "16642/tcp", "6081/udp"]}, "198.18.0.11")
    assert len(warnings) == bool(blocked) and re.findall(rf"source address={source} port port=(\d+)", " ".join(warnings)) == 2 * blocked
    assert "--reload" not in " ".join(warnings)


@pytest.mark.parametrize(
    ("trusted", "policies", "is_closed"),
    [("sources:", "allow-host-ipv6 (active)", True), ("sources:", "own (active)", False), ("sources: 10.9.0.0/24", "", False)],
)
def test_firewalld_certainly_blocks_a_new_bridge_only_by_its_zones(firewall_cmd, trusted, policies, is_closed):
    firewall_cmd(f"case $1 in --list-all-policies) echo '{policies}';; --get-default-zone) echo public;; esac")
    assert firewalld.closes_for_new_interfaces(firewalld.parse_zones(f"{ZONES}  {trusted}"), "53/udp") == is_closed


@pytest.mark.parametrize(
    ("code", "timeout", "warnings"),
    [
        ("exec sleep 60", 0.1, 1),
        ("echo 'Error: DBUS_ERROR' >&2; exit 36", 60, 1),
        ("echo 'FirewallD is not running' >&2; exit 252", 60, 0),
    ],
)
def test_a_firewalld_that_does_not_answer_is_not_a_stopped_one(firewall_cmd, monkeypatch, code, timeout, warnings):
    firewall_cmd(code)
    monkeypatch.setattr(firewalld, "PROBE_TIMEOUT", timeout)
    assert len(firewalld.firewalld_warnings({"198.18.0.12": ["6081/udp"]})) == warnings


@pytest.mark.parametrize(
    ("device", "profile", "warnings"),
    [
        ("10 (unmanaged)\n\n", "", 0),
        ("30 (disconnected)\n\n", "", 1),
        *(
            ("100 (connected)\n/org/freedesktop/NetworkManager/ActiveConnection/3\n", *case)
            for case in (
                ("disabled\ndisabled\nauto\n", 0),
                ("disabled\ndisabled\n9000\n", 1),
                ("auto\ndisabled\nauto\n", 1),
            )
        ),
    ],
)
def test_network_manager(monkeypatch, tmp_path, device, profile, warnings):
    (tmp_path / "NetworkManager").mkdir()
    monkeypatch.setattr(network_managers, "RUN", tmp_path)
    monkeypatch.setattr(network_managers, "command_output", lambda *command: device if "device" in command else profile)
    assert len(network_managers.manager_warnings(SimpleNamespace(name="eth1", index=3), 1400)) == warnings
