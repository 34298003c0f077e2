# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The roles use a setting as the user wrote it: in the defaults of a wrapper role, or as any spelling of a boolean."""

from __future__ import annotations

import json

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.errors import InvalidInput
from ansible_collections.overlay.ovn.plugins.plugin_utils.inventory.booleans import is_enabled, to_bool

from ...support.cloud import Cloud
from ..modules.test_instances import ports

pytestmark = pytest.mark.once
ROLES = ("overlay.ovn.chassis", "overlay.ovn.uplink")
WRAPPED = {
    "ovn_uplink_parents": {"UPLINK": "eth2"},
    "ovn_encap_type": ["vxlan"],
    "ovn_manage_packages": False,
    "ovn_bridge_datapath_type": "netdev",
}


@pytest.fixture
def cloud(tmp_path_factory, schema_root):
    made = Cloud(tmp_path_factory.mktemp("c"), schema_root, hosts=1, instances=2, networks=1)
    yield made
    made.stop()


@pytest.mark.parametrize(
    "way", ["include_role", *(pytest.param(way, marks=pytest.mark.long) for way in ("import_role", "dependency", "listed"))]
)
def test_the_defaults_of_a_wrapper_role_apply(cloud, way):
    files = {
        "defaults": WRAPPED,
        "tasks": [{f"ansible.builtin.{way}": {"name": role}} for role in ROLES if way.endswith("_role")],
        "meta": {"dependencies": ROLES if way == "dependency" else []},
    }
    for name, content in files.items():
        (folder := cloud.folder / "roles/wrapper" / name).mkdir(parents=True)
        (folder / "main.yml").write_text(json.dumps(content))
    run = cloud.play([{"hosts": "h0", "roles": ["wrapper", *(ROLES if way == "listed" else ())]}])
    assert run.status == 0, run.text
    given = {each["module"]: each["args"] for each in run.modules}
    assert (given[ROLES[0]]["encap_type"], given[ROLES[0]]["datapath_type"], given[ROLES[1]]["parent"]) == (["vxlan"], "netdev", "eth2")
    assert not run.on("package_facts")


@pytest.mark.parametrize(
    ("meaning", "values"), [(True, [True, 1, "1", "y", "T", " Yes", "on"]), (False, [False, 0, "0", "n", "F", "off ", "", None])]
)
def test_spellings_of_booleans(meaning, values):
    assert {to_bool(value, "ovn_tls") for value in values} == set(map(is_enabled, values)) == {meaning}


@pytest.mark.parametrize("value", ["flase", 2, ["true"]])
def test_other_values_are_rejected(value):
    with pytest.raises(InvalidInput) as error:
        to_bool(value, "ovn_tls")
    assert error.value.faults[0].path == "ovn_tls"


def test_a_misspelt_boolean_stops_the_playbook_before_any_host_is_contacted(cloud):
    run = cloud.play("teardown.yml", "-e", "ovn_teardown_central=ture")
    assert run.status != 0 and "ovn_teardown_central: 'ture'" in run.text and not run.modules, run.text


@pytest.mark.long
def test_site_reads_y_as_true_and_false_as_no_site_name(cloud):
    assert cloud.play("site.yml").status == 0
    cloud.variables["ovn_instances"].pop()
    run = cloud.play("site.yml", "-e", "ovn_prune=y ovn_interconnect_site=false")
    assert run.status == 0 and len(ports(cloud)) == 1 and not run.on("interconnect_database_info"), run.text
