# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The inventory plugin lists the chassis that OVN knows as hosts."""

from __future__ import annotations

import importlib.util
import json
import os
import subprocess
import sys
from pathlib import Path

import pytest

import ansible_collections.overlay.ovn as collection
from ansible_collections.overlay.ovn.plugins.module_utils.ovsdb import operations as op

from ....support.servers import Server

pytestmark = pytest.mark.skipif(importlib.util.find_spec("ansible") is None, reason="inventories are Ansible's")
HOME = Path(next(iter(collection.__path__))).parents[2]


def listed(tmp_path, **options) -> subprocess.CompletedProcess:
    file = tmp_path / "site.ovn.yml"
    file.write_text(json.dumps({"plugin": "overlay.ovn.chassis", **options}))
    environment = {
        **os.environ,
        "ANSIBLE_COLLECTIONS_PATH": str(HOME),
        "HOME": str(tmp_path),
        "ANSIBLE_INVENTORY_ANY_UNPARSED_IS_FAILED": "1",
    }
    return subprocess.run(
        [sys.executable, "-m", "ansible.cli.inventory", "-i", file, "--list"], env=environment, capture_output=True, text=True, check=False
    )


def test_chassis_are_hosts(schema_root, short_path, tmp_path):
    server = Server(short_path, schema_root, "OVN_Southbound")
    session = server.session()
    for number, (name, remote) in enumerate((("host1", "false"), ("{{ evil }}", "false"), ("elsewhere", "true"))):
        chassis, encap = (f"00000000-0000-4000-{kind}000-00000000000{number}" for kind in "89")
        session.commit(
            [
                op.insert("Encap", encap, {"type": "geneve", "ip": f"198.18.0.{number + 11}", "chassis_name": name}),
                op.insert(
                    "Chassis",
                    chassis,
                    {
                        "name": name,
                        "hostname": f"{name}.example",
                        "encaps": ["uuid", encap],
                        "other_config": ["map", [["is-remote", remote], ["ovn-bridge-mappings", "UPLINK:br-ex,OTHER:br-other"]]],
                    },
                ),
            ]
        )
    cached = {
        "sb_connection": [server.endpoint],
        "keyed_groups": [{"key": "ovn_bridge_mappings", "prefix": "wired_to"}],
        "cache": True,
        "cache_plugin": "ansible.builtin.jsonfile",
        "cache_connection": str(tmp_path / "cache"),
    }
    said = listed(tmp_path, **cached)
    assert said.returncode == 0, said.stderr
    # Untrusted values are marked as unsafe.
    found = json.loads(said.stdout, object_hook=lambda each: each.get("__ansible_unsafe", each))
    assert found["ovn_chassis"]["hosts"] == ["host1"] and "{{ evil }}" in said.stderr and found["wired_to_UPLINK_br_ex"]["hosts"]
    found["_meta"]["hostvars"]["host1"].pop("ansible_local", None)  # Ansible's own, where it injects no facts
    assert found["_meta"]["hostvars"]["host1"] == {
        "ansible_host": "198.18.0.11",
        "ovn_system_id": "host1",
        "ovn_hostname": "host1.example",
        "ovn_encap_ip": ["198.18.0.11"],
        "ovn_bridge_mappings": {"UPLINK": "br-ex", "OTHER": "br-other"},
    }
    server.stop()
    again = listed(tmp_path, **cached, timeout=1)
    assert again.returncode == 0, again.stderr
    assert json.loads(again.stdout) == json.loads(said.stdout), "the cache answers as the database did, with the same marks"
    said = listed(tmp_path, sb_connection=[server.endpoint], timeout=1)
    assert said.returncode != 0 and "sb_connection" in said.stderr
