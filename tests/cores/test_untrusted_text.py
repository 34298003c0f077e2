# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Text from hosts, databases and LXD passes through the playbooks unchanged, and passwords stay out of their output."""

from __future__ import annotations

import json
import subprocess
from pathlib import Path

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.reconcile.summary import summary

from ..support.cloud import UPLINK, Cloud
from .test_versions import ansible

TEXT = "{{ 111 * 11111 }}"
EVALUATED = "1233321"
PASSWORD = "s3cret-word"


@pytest.fixture
def cloud(tmp_path_factory, schema_root):
    made = Cloud(tmp_path_factory.mktemp("c"), schema_root, hosts=1, instances=1, networks=1)
    yield made
    made.stop()


def play(cloud, playbook, answers, *arguments):
    """Run a playbook whose modules return `answers`, by module and host."""
    (cloud.folder / "answers.json").write_text(json.dumps({f"overlay.ovn.{module}": each for module, each in answers.items()}))
    run = cloud.play(playbook, *arguments)
    assert EVALUATED not in run.text and PASSWORD not in run.text, run.text
    return run


def add_chassis(cloud, name, address, hostname):
    subprocess.run(
        [
            "ovn-sbctl",
            f"--db={cloud.northd.southbound.endpoint}",
            "chassis-add",
            name,
            "geneve",
            address,
            "--",
            "set",
            "Chassis",
            name,
            f"hostname={json.dumps(hostname)}",
        ],
        check=True,
    )


def test_import_lxd_keeps_descriptions_and_keys(cloud):
    info = json.loads((Path(__file__).parents[1] / "unit/features/lxd/incus-6.0.4.json").read_text())
    for network in info["networks"]:
        network["description"] = f"{TEXT} {{{{ .Name }}}}"
        network["config"].update({f"user.{TEXT}": TEXT, f"unknown.{TEXT}": "1"})
        if network["name"] == "UPLINK":
            network["config"].update({"bgp.peers.r.address": "198.18.1.1", "bgp.peers.r.asn": "65001", "bgp.peers.r.password": PASSWORD})
    info["server"]["config"].update({"core.bgp_asn": "65000", "core.bgp_address": "198.18.1.11", "core.bgp_routerid": "198.18.1.11"})
    run = play(cloud, "import_lxd.yml", {"lxd_info": {"h0": info}}, "-e", f"ovn_hosts=h0 ovn_lxd_import_dir={cloud.folder}/import")
    assert run.status == 0 and f"unknown.{TEXT}" in run.text, run.text
    written = (cloud.folder / "import/inventory.yml").read_text()
    assert f"!unsafe '{TEXT} {{{{ .Name }}}}'" in written and PASSWORD in written and EVALUATED not in written


def test_import_lxd_keeps_the_error_of_a_host(cloud):
    run = play(cloud, "import_lxd.yml", {"lxd_info": {"h0": {"failed": True, "msg": TEXT}}}, "-e", "ovn_hosts=h0")
    assert run.status != 0 and f"h0: {TEXT}" in run.text


def test_the_summary_of_site_keeps_text_from_hosts(cloud):
    changed = {"changed": True, "plan": summary([("add", "Bridge", f"Bridge {TEXT}")])}
    run = play(cloud, "site.yml", {"chassis": {"h0": changed}}, "--tags", "chassis")
    assert run.status == 0 and f"Bridge {TEXT}" in run.text, run.text


@pytest.mark.parametrize(("playbook", "module"), [("status.yml", "survey"), ("drift.yml", "nics"), ("acl_log.yml", "acl_log_info")])
def test_reports_keep_text_from_hosts_and_databases(cloud, playbook, module):
    add_chassis(cloud, "h0", "198.18.4.1", TEXT)
    run = play(
        cloud, playbook, {module: {"h0": {"failed": True, "msg": TEXT, "down": [], "others": [f"#{TEXT}"]}}}, "-e", "ovn_status_wait=1"
    )
    assert TEXT in run.text.rpartition("TASK [")[2], run.text


@pytest.mark.parametrize("mistake", [{"mtu": "{{ no_such_variable }}"}, {"mtu": "large"}])
def test_an_invalid_uplink_does_not_reveal_its_bgp_password(cloud, mistake):
    peers = [{"name": "router", "address": "198.18.1.1", "asn": 65001, "password": PASSWORD}]
    cloud.variables.update(ovn_bgp_asn=65000, ovn_uplinks=[{**UPLINK, "bgp_peers": peers, **mistake}])
    run = play(cloud, "site.yml", {})
    assert run.status != 0 and mistake["mtu"].strip("{ }") in run.text, run.text


def test_the_inventory_plugin_keeps_what_a_chassis_reports(cloud):
    add_chassis(cloud, "h0", "198.18.4.1", TEXT)
    add_chassis(cloud, TEXT, "198.18.4.2", "h1")
    source = cloud.folder / "site.ovn.yml"
    source.write_text(
        json.dumps(
            {
                "plugin": "overlay.ovn.chassis",
                "sb_connection": [cloud.northd.southbound.endpoint],
                "compose": {"label": "ovn_hostname ~ '!'"},
            }
        )
    )
    said = ansible(
        cloud.folder, "ansible", "all", "-i", source, "-c", "local", "-m", "debug", "-a", "msg={{ inventory_hostname }}:{{ label }}"
    )
    assert f"h0:{TEXT}!" in said and EVALUATED not in said
