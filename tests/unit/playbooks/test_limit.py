# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""A site run with --limit says what it leaves undone. The databases are real, and the hosts simulated."""

import pytest

from ...support.cloud import UPLINK, Cloud, instance

pytestmark = pytest.mark.once
LIMITED = ("site.yml", "--tags", "networks", "--limit", "h1")
REPORTS = ("UDP streams", "does not attach", "Not checked, because")


@pytest.fixture
def cloud(short_path, schema_root):
    cloud = Cloud(short_path, schema_root, hosts=2, instances=2, networks=1)
    cloud.register_chassis()
    cloud.variables["ovn_networks"][0]["chassis"] = ["h0"]
    assert cloud.play("site.yml", "--tags", "networks").status == 0
    yield cloud
    cloud.stop()


def reports(run):
    assert run.status == 0, run.text
    return " ".join(run.text.partition("Show the summary")[2].split())


def edit_hosts(cloud):
    first, second = cloud.variables["ovn_instances"]
    cloud.variables |= {
        "ovn_uplinks": [{**UPLINK, "ipv4_routes": ["198.18.1.48/28"]}],
        "ovn_instances": [{**first, "state": "absent"}, second, instance(3, 2, 1)],
        "ovn_network_forwards": [{"network": "net0", "listen_address": "198.18.1.50", "target_address": "10.10.0.3"}],
    }
    cloud.variables["ovn_networks"][0]["bridge_external_interfaces"] = [{"name": "eth7", "chassis": "h0"}]


def test_streams_nics_and_features_of_excluded_hosts_are_reported(cloud):
    edit_hosts(cloud)
    text = reports(cloud.play(*LIMITED))
    assert "UDP streams that are running through h0 keep" in text and "198.18.1.50" in text
    assert "the NICs of c0, c3." in text and "the settings of external_ports on h0." in text


@pytest.mark.long
def test_an_acl_edit_and_a_limit_that_excludes_nobody_report_nothing(cloud):
    cloud.variables["ovn_network_acls"] = [{"name": "web", "ingress": [{"action": "allow", "protocol": "tcp", "destination_port": "81"}]}]
    text = reports(cloud.play(*LIMITED))
    assert "change ACL web" in text and not any(each in text for each in REPORTS)
    edit_hosts(cloud)
    text = reports(cloud.play("site.yml", "--tags", "networks", "--limit", "all"))
    assert "add forward" in text and not any(each in text for each in REPORTS)
