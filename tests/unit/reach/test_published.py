# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reachability follows a published port through the host's NAT."""

from __future__ import annotations

import subprocess

import pytest

from ...support.published_ports import SITE, forward
from .conftest import Site
from .test_paths import forbid, nbctl

pytestmark = pytest.mark.each_release


def test_published_port(site: Site) -> None:
    acl = {
        "name": "clients",
        "ingress": [{"action": "drop", "source": "198.18.0.66"}, {"action": "allow", "protocol": "tcp", "destination_port": "8080"}],
    }
    nics = [{"network": "net1", "instance": "www1", "security_acls": ["clients"]}, {"network": "net2", "instance": "client"}]
    site.networks(wait="sb", **{**SITE, "network_nics": nics}, network_acls=[acl], network_forwards=[forward()])
    reaches = {"from": "outside", "to": "198.18.0.11", "port": 80}
    result = site.expect(
        reaches, {**reaches, "from": "client"}, forbid("outside", "198.18.0.11", 81), forbid("198.18.0.66,www1", "198.18.0.11", 80)
    )
    assert "failed" not in result, result["msg"]
    for each in site.expect(forbid("outside", "www1", 8080), forbid("client", "www1", 8080))["expectations"]:
        assert not each["met"] and "published port 198.18.0.11 tcp port 80" in each["connections"][0]["via"]

    def sbctl(command: str) -> None:
        subprocess.run(["ovn-sbctl", f"--db={site.southbound.endpoint}", *command.split()], check=True)

    for number in (1, 2):
        sbctl(f"chassis-add h{number} geneve 198.18.0.1{number} -- set Chassis h{number} other_config:ovn-bridge-mappings=br0:br0")
        for port in ("cr-overlay-net1-lr-lrp-ext", "overlay-net1-instance-www1-eth0"):
            sbctl(f"lsp-unbind {port} -- lsp-bind {port} h{number}")
        nbctl(site, "sync")
        (found,) = site.expect(reaches, ignore_down=False)["expectations"]
        assert found["met"] if number == 1 else "active gateway is h2" in found["broken"][0], found
