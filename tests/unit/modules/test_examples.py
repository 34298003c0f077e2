# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The examples in the documentation of the northbound table modules do what they say."""

from __future__ import annotations

import importlib

import pytest
import yaml

from ansible_collections.overlay.ovn.plugins.module_utils.model import northbound as nb
from ansible_collections.overlay.ovn.plugins.module_utils.model.entry_schema import children_of
from ansible_collections.overlay.ovn.plugins.module_utils.network.document.kinds import KINDS

from ..model.test_declarations import MODULES as TABLES

PREFIX = "overlay.ovn."
PACKAGE = "ansible_collections.overlay.ovn.plugins.modules"
# Its rows are made together with those of HA_Chassis, by a task of its own.
MODULES = [*TABLES, "ha_chassis_group"]
# The module of each kind of entry that has one.
NETWORKS = [kind.removesuffix("s") for kind in KINDS if kind != "uplinks"]


@pytest.fixture
def site(database):
    """What the examples speak of."""
    database.task(nb.LOGICAL_SWITCH, name="sw0")
    database.task(nb.LOGICAL_ROUTER, name="r0")
    database.task(nb.PORT_GROUP, name="web")
    database.task(nb.ADDRESS_SET, name="partners")
    database.task(nb.DHCP_OPTIONS, name="sw0-v4", cidr="10.0.0.0/24")
    database.group(name="gateways")
    database.task(nb.ADDRESS_SET, name="partners", addresses=["198.18.64.0/24"])
    uplink = {"mac": "00:16:3e:00:00:02", "networks": ["198.18.1.100/24"]}
    database.task(nb.LOGICAL_ROUTER_PORT, name="r0-uplink", router="r0", **uplink)
    for number in (1, 2, 3):
        database.task(nb.LOGICAL_SWITCH_PORT, name=f"c{number}-eth0", switch="sw0")
    return database


def lacks(site, table, arguments: dict) -> bool:
    """Whether the server in use is older than the table, or than a column that the example sets."""
    schema = site.server.session().schema
    if table is None or table.name not in schema.tables:
        return table is not None and table.since is not None
    newer = {option.name for option in table.options if option.since}
    newer |= {column for column in table.contains if children_of(table)[column][0].since}
    return bool((arguments.keys() & newer) - schema[table.name].columns.keys())


@pytest.mark.parametrize("name", MODULES)
def test_each_example_works_and_then_has_nothing_left_to_do(site, run, name):
    examples = yaml.safe_load(importlib.import_module(f"{PACKAGE}.{name}").EXAMPLES)
    assert examples[-1]
    for example in examples:
        action = next(key for key in example if key.startswith(PREFIX))
        if lacks(site, TABLES.get(action.removeprefix(PREFIX)), example[action]):
            continue
        arguments = {**example[action], "nb_connection": [site.server.endpoint]}
        results = [run(action.removeprefix(PREFIX), **arguments) for dummy in range(2)]
        if "This option needs OVN" in results[0].get("msg", ""):
            continue
        assert not results[0].get("failed"), (example["name"], results[0]["msg"])
        assert not results[1]["changed"], example["name"]


@pytest.mark.parametrize(("module", "options", "back"), [
    ("logical_switch_port", {"name": "c1-eth0", "switch": "sw0", "state": "absent"}, lambda previous: ("topology", {"topology": previous})),
    ("ha_chassis_group", {"name": "new", "ha_chassis": [{"chassis_name": "host1", "priority": 1}]},
     lambda previous: ("topology", {"topology": previous})),
    ("nb_connection", {"target": "tcp:127.0.0.1:9"}, lambda previous: ("topology", {"topology": previous})),
    ("network", {"name": "net1", "network": "none"}, lambda previous: ("networks", previous)),
])
def test_a_task_of_one_row_or_entry_returns_its_way_back(site, run, module, options, back):
    connection = {"nb_connection": [site.server.endpoint]}
    before = run("topology_info", **connection)["topology"]
    whole, previous = back(run(module, **options, **connection, return_previous=True)["previous"])
    assert run(whole, **previous, **connection)["changed"]
    assert {**run("topology_info", **connection)["topology"], "nb_global": None} == {**before, "nb_global": None}
