# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Deployed input that is now an error stops the site playbook, but no recovery. The databases are real, and the hosts are simulated."""

from __future__ import annotations

import subprocess

import pytest

from ...support.cloud import UPLINK, Cloud
from ..document.conftest import Site
from ..document.test_misleading_input import deploy_unchecked

pytestmark = [pytest.mark.long, pytest.mark.once]
LAN = [{"chassis": "h0", "name": "eth2"}]
NETWORK = {"name": "n", "network": "UPLINK", "ipv4_address": "10.1.0.1/24", "dns_domain": "none", "bridge_external_interfaces": LAN}
FORWARD = {"network": "n", "listen_address": "198.18.1.50"}
NIC = {"network": "n", "ipv4_address": "10.1.0.10", "ipv4_address_external": "198.18.1.50", "dns_domain": "none"}
OPTIONS = ("ipv4_nat", "ipv6_address", "dns_domain", "ipv4_address_external")


@pytest.fixture
def cloud(short_path, schema_root):
    created = Cloud(short_path, schema_root, hosts=3, instances=0, networks=0)
    created.register_chassis()
    network = {**NETWORK, "flavor": "incus", "chassis_order": ["h0", "h1", "h2"]}
    instances = [{"name": "c1", "host": "h1", "nics": [{**NIC, "netns": "c1"}]}]
    created.variables.update(ovn_networks=[network], ovn_network_forwards=[FORWARD], ovn_instances=instances, ovn_wait="none")
    stored = {
        "uplinks": [UPLINK],
        "networks": [{**network, "chassis": created.hosts}],
        "network_forwards": [FORWARD],
        "network_nics": [{**NIC, "instance": "c1", "requested_chassis": "h1"}],
    }
    deploy_unchecked(Site(created.northbound), stored, origin="inventory")
    yield created
    created.stop()


def succeeds(cloud, book, *arguments):
    run = cloud.play(book, *arguments)
    assert run.status == 0, run.text
    return run


def test_site_fails_unless_it_repairs_a_database(cloud):
    run = cloud.play("site.yml")
    assert run.status == 2 and "changed: [" not in run.text and all(f"].{each}" in run.text for each in OPTIONS), run.text
    succeeds(cloud, "site.yml", "--tags", "central")
    cloud.variables["scale_broken_members"] = ["central"]
    succeeds(cloud, "site.yml")


def test_a_host_leaves_and_returns(cloud):
    # The active gateway stays, because no ovn-controller runs.
    subprocess.run(["ovn-nbctl", f"--db={cloud.northbound.endpoint}", "--wait=sb", "sync"], check=True)
    subprocess.run(["ovn-sbctl", f"--db={cloud.northd.southbound.endpoint}", "lsp-bind", "cr-overlay-n-lr-lrp-ext", "h0"], check=True)
    succeeds(cloud, "evacuate.yml", "-e", "ovn_hosts=h1 ovn_evacuate_force=true ovn_evacuate_nics=stop")
    assert Site(cloud.northbound).info()["evacuated"] == ["h1"]
    run = succeeds(cloud, "return_to_service.yml", "-e", "ovn_hosts=h1 ovn_gateway_tunnel_test=false")
    assert Site(cloud.northbound).info()["evacuated"] == [] and "ipv4_address_external" in run.text


def test_the_correction_can_be_undone(cloud):
    corrected = {"ipv4_nat": True, "ipv6_address": "none", "dns_domain": "lan"}
    cloud.variables["ovn_networks"][0] |= corrected
    del cloud.variables["ovn_instances"][0]["nics"][0]["dns_domain"]
    succeeds(cloud, "site.yml")
    succeeds(cloud, "undo.yml", "-e", "ovn_undo=last ovn_undo_confirm=true")
    assert Site(cloud.northbound).info()["document"]["networks"][0]["dns_domain"] == "none"
