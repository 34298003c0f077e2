# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The VLAN of a port, which a task asks for and ovn-northd writes into another column: it comes, changes, and goes again."""

from __future__ import annotations

from pathlib import Path

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.cluster.places import Places
from ansible_collections.overlay.ovn.plugins.module_utils.errors import InvalidInput
from ansible_collections.overlay.ovn.plugins.module_utils.model import northbound as nb
from ansible_collections.overlay.ovn.plugins.module_utils.upgrade.databases import request_tags, unrequested_tags

from ...support.northd import Northd

pytestmark = pytest.mark.each_release
PORT = {"name": "wire", "switch": "sw0", "type": "localnet", "options": {"network_name": "physnet"}}


@pytest.fixture
def switch(database, tmp_path_factory, schema_root):
    northd = Northd(database.server, tmp_path_factory.mktemp("s"), schema_root)
    database.task(nb.LOGICAL_SWITCH, name="sw0")
    yield database
    northd.stop()


def tag(database) -> int | None:
    database.nbctl("--wait=sb", "sync")
    return database.row("Logical_Switch_Port", name="wire")["tag"]


def port(**options) -> dict:
    return {"switches": [{"name": "sw0", "ports": [{**{name: PORT[name] for name in ("name", "type", "options")}, **options}]}]}


@pytest.mark.parametrize("state", ["merged", "replaced"])
def test_what_ovn_copied_is_no_difference(switch, state):
    assert switch.topology(port(tag_request=5), state=state)["changed"]
    assert tag(switch) == 5
    assert not switch.topology(port(tag_request=5), state=state)["changed"]
    assert switch.topology(port(tag_request="7"), state=state)["changed"]
    assert tag(switch) == 7
    assert not switch.topology(port(tag_request=7), state=state)["changed"]


def test_a_vlan_that_is_not_wanted_any_more_leaves_the_wire(switch, four_steps):
    switch.task(nb.LOGICAL_SWITCH_PORT, **PORT, tag_request=5)
    assert tag(switch) == 5
    four_steps(lambda check: switch.topology(port(), state="replaced", check=check))
    assert tag(switch) is None


@pytest.mark.parametrize("state", ["merged", "replaced"])
def test_a_tag_without_a_request_stays_on_the_wire(switch, four_steps, state):
    for vlan in (5, 9):
        four_steps(lambda check, vlan=vlan: switch.topology(port(tag=vlan), state=state, check=check))
        assert tag(switch) == vlan
    switch.topology(port(tag=""), state=state)
    assert tag(switch) is None


@pytest.mark.parametrize("repair", ["task", "export", "undo", "upgrade"])
def test_a_stored_tag_without_a_request_survives_a_newer_northd(database, short_path, tmp_path, schema_root, request, repair):
    database.topology(port())
    database.nbctl("set", "Logical_Switch_Port", "wire", "tag=5")
    if repair == "task":
        database.task(nb.LOGICAL_SWITCH_PORT, **PORT, tag=5)
    elif repair == "export":
        database.topology(database.export())
    elif repair == "undo":
        saved = database.topology(port(tag_request=7), backup=True, backup_dir=str(tmp_path))
        database.topology(None, rollback=saved["backup_file"], backup_dir=str(tmp_path))
    else:
        place = Places("OVN_Northbound", Path(), Path(), database.server.socket, Path(), 10)
        request_tags(place, unrequested_tags(place))
        assert unrequested_tags(place) == {}
    request.addfinalizer(Northd(database.server, short_path, schema_root).stop)
    assert tag(database) == 5 and database.row("Logical_Switch_Port", name="wire")["tag_request"] == 5


def test_an_export_names_the_request_and_not_its_copy(switch):
    switch.task(nb.LOGICAL_SWITCH_PORT, **PORT, tag_request=5)
    assert tag(switch) == 5
    exported = switch.export()["switches"][0]["ports"][0]
    assert (exported["tag_request"], "tag" in exported) == (5, False)


def test_a_tag_beside_another_request_is_refused(switch):
    with pytest.raises(InvalidInput, match=r"^tag: 6 differs from tag_request \(5\)"):
        switch.task(nb.LOGICAL_SWITCH_PORT, **PORT, tag_request=5, tag=6)
