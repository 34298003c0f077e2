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


@pytest.mark.parametrize(("trusted", "blocked"), [
    ("interfaces: virbr0", ["16642/tcp"]), ("interfaces: eth0", []), ("sources: 198.18.0.0/24", []),
])
def test_firewalld(monkeypatch, tmp_path, trusted, blocked):
    outputs = {
        "--list-all-zones": f"{ZONES}  {trusted}\n", "--get-default-zone": "public\n", "--info-service=ssh": "ssh\n  ports: 22/tcp\n",
        "-json": '[{"ifname": "eth0", "addr_info": [{"local": "198.18.0.11"}]}]',
    }
    monkeypatch.setattr(firewalld, "RUN_DIRECTORY", tmp_path)
    monkeypatch.setattr(firewalld, "command_output", lambda *command: outputs[command[1]])
    warnings = firewalld.firewalld_warnings(["198.18.0.11"], ["22/tcp", "6643/tcp", "16642/tcp", "6081/udp"])
    assert re.findall(r"--add-port=(\S+)", " ".join(warnings)) == blocked


@pytest.mark.parametrize(("device", "profile", "warnings"), [
    ("10 (unmanaged)\n\n", "", 0),
    ("30 (disconnected)\n\n", "", 1),
    *(("100 (connected)\n/org/freedesktop/NetworkManager/ActiveConnection/3\n", *case) for case in (
        ("disabled\ndisabled\nauto\n", 0), ("disabled\ndisabled\n9000\n", 1), ("auto\ndisabled\nauto\n", 1),
    )),
])
def test_network_manager(monkeypatch, tmp_path, device, profile, warnings):
    (tmp_path / "NetworkManager").mkdir()
    monkeypatch.setattr(network_managers, "RUN", tmp_path)
    monkeypatch.setattr(network_managers, "command_output", lambda *command: device if "device" in command else profile)
    assert len(network_managers.manager_warnings(SimpleNamespace(name="eth1", index=3), 1400)) == warnings
