# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The rollback of an earlier change does not revert later changes of the same resource."""

from __future__ import annotations

import re
from contextlib import suppress
from pathlib import Path
from random import Random

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.errors import InvalidInput

from ...support.cloud import Cloud
from ...support.long import rounds, run_seed
from ..serial.tasks import ENTRIES, SITE
from .conftest import WHOLE, Site, network, nic

pytestmark = pytest.mark.once


def acl(*ports, name="ops", **options):
    rules = [{"action": "allow", "protocol": "tcp", "destination_port": str(port)} for port in ports]
    return {"network_acls": [{"name": name, "ingress": rules, **options}]}


def net2(**options):
    return {"networks": [network("net2", 2, **options)]}


@pytest.fixture
def change(site, tmp_path):
    """Return a function that makes a change, and returns its name in the history."""

    def apply(document=None, backup=True, **options):
        return Path(site.apply(document or {}, backup=backup, backup_dir=str(tmp_path), **options).get("backup_file", "")).stem

    site.apply(WHOLE)
    site.apply(acl(1))
    return apply


def blocking_changes(change, name, **options):
    with pytest.raises(InvalidInput) as caught:
        change(rollback=name, **options)
    (fault,) = caught.value.faults
    assert fault.path == "rollback" and "ovn_undo_since" in fault.message
    return re.findall(r"\d{4}-\S+Z", fault.message)


PAIRS = {
    "two edits": (acl(1, 2), acl(1, 2, 3)),
    "creation and edit": (acl(1, name="new"), acl(1, 2, name="new")),
    "edit and deletion": (acl(1, 2), acl(state="absent")),
    "deletion and creation": (acl(state="absent"), acl(3)),
    "edit and rename": (acl(1, 2), acl(1, 2, name="new", renamed_from="ops")),
    "rename and edit": (acl(1, name="new", renamed_from="ops"), acl(1, 2, name="new", renamed_from="ops")),
    "gateways": (net2(chassis=["host1"], chassis_standby=["host2"]), net2(chassis=["host1"], chassis_standby=["host3"])),
    "NIC": ({"network_nics": [nic("c1", 77)]}, {"network_nics": [nic("c1", 77, security_acls=["db"])]}),
}


@pytest.mark.parametrize("is_recorded", [True, False], ids=["recorded undo", "unrecorded undo"])
@pytest.mark.parametrize("documents", PAIRS.values(), ids=PAIRS)
def test_the_later_change_must_be_rolled_back_first(site, change, documents, is_recorded):
    before = site.info()["document"]
    first, second = map(change, documents)
    rows = site.rows()
    assert blocking_changes(change, first, check=True) == blocking_changes(change, first) == [second] and site.rows() == rows
    for name in (second, first):
        change(rollback=name, backup=is_recorded)
    assert site.info()["document"] == before and not change(rollback=first)


def test_the_error_names_the_change_that_is_in_effect(change):
    first, second = change(acl(1, 2)), change(acl(1, 2, 3))
    change(rollback=second)
    third, _fourth = change(acl(1, 2, 4)), change(acl(1, 2, 4, 5))
    change(rollback="last")
    assert blocking_changes(change, first) == [third]


def test_later_changes_of_other_resources_and_moves_stay(site, change):
    first = change({"network_nics": [nic("c1", 11, security_acls=["db"], requested_chassis="host1")]})
    change({**acl(1, 2), "network_nics": [nic("c1", 11, security_acls=["db"], requested_chassis="host2")]})
    assert change(rollback=first)
    document = site.info()["document"]
    moved = next(each for each in document["network_nics"] if each["instance"] == "c1")
    assert moved["requested_chassis"] == "host2" and moved.get("security_acls") != ["db"]
    assert len(next(each for each in document["network_acls"] if each["name"] == "ops")["ingress"]) == 2


def test_random_changes_are_rolled_back_one_by_one(site, tmp_path):
    site.apply(SITE)
    random, history = Random(run_seed() + 19), {"backup": True, "backup_dir": str(tmp_path), "backup_keep": 1000}
    before, files = site.rows(), []
    while len(files) < rounds(25, 100):
        with suppress(InvalidInput):
            document = random.choice(ENTRIES)(random)
            if "requested_chassis" not in str(document):  # an instance keeps its host
                files += filter(None, [site.apply(document, **history).get("backup_file")])
    for file in reversed(files):
        site.apply({}, rollback=file, **history)
    assert site.rows() == before


@pytest.mark.long
def test_the_playbook_rejects_the_preview_and_the_rollback(short_path, schema_root, request):
    cloud = Cloud(short_path, schema_root, hosts=1, instances=0, networks=0)
    request.addfinalizer(cloud.stop)
    site, history = Site(cloud.northbound), {"backup": True, "backup_dir": cloud.variables["ovn_undo_dir"]}
    first, second = (Path(site.apply(each, **history)["backup_file"]).stem for each in (acl(1), acl(1, 2)))
    rows = site.rows()
    for confirmed in ("false", "true"):
        run = cloud.play("undo.yml", "-e", f"ovn_undo={first} ovn_undo_confirm={confirmed}")
        assert run.status == 2 and f"First roll back {second}." in " ".join(run.text.split()) and site.rows() == rows, run.text
    run = cloud.play("undo.yml", "-e", f"ovn_undo={first} ovn_undo_confirm=true ovn_undo_since=true ovn_wait=none")
    assert run.status == 0 and not site.info()["document"].get("network_acls"), run.text
