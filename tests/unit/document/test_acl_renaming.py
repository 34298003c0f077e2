# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Renaming an ACL updates all references and keeps its rows."""

from __future__ import annotations

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.errors import InvalidInput

from .conftest import WHOLE
from .test_renaming import bare

pytestmark = pytest.mark.once
WEB, DB = WHOLE["network_acls"]


@pytest.mark.parametrize("acl", [WEB, DB], ids=["used by a network", "used by a NIC"])
def test_references_follow_and_the_rename_can_be_rolled_back(site, four_steps, acl):
    site.apply(WHOLE)
    before, renamed = site.rows(), {"network_acls": [{**acl, "name": "new-name", "renamed_from": acl["name"]}]}
    site.apply(site.apply(renamed, return_previous=True)["previous"])
    assert site.rows() == before

    four_steps(site.apply, document=renamed)
    info = site.info()
    assert bare(site.rows()) == bare(before)
    assert not info["findings"] and not info["drift"] and repr(acl["name"]) not in str(info["document"])

    four_steps(site.apply, document={"network_acls": [{**acl, "name": "new-name"}]})
    assert not site.info()["drift"] and f"overlay_acl_{acl['name']}" not in str(site.rows())


def test_invalid_renames_change_nothing(site):
    site.apply(WHOLE)
    before = site.rows()
    for name, old, option in (
        ("db", "web", "renamed_from"),
        ("new", "net1", "renamed_from"),
        ("web", "web", "renamed_from"),
        ("a b", "web", "name"),
    ):
        with pytest.raises(InvalidInput) as error:
            site.apply({"network_acls": [{"name": name, "renamed_from": old}]})
        assert [fault.path for fault in error.value.faults] == [f"network_acls[0].{option}"]
    assert site.rows() == before
