# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The RBAC permissions that ovn-northd can lose when its release changes."""

from pathlib import Path

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.cluster.places import Places
from ansible_collections.overlay.ovn.plugins.module_utils.ovsdb import operations as op
from ansible_collections.overlay.ovn.plugins.module_utils.upgrade.databases import delete_permissions, transact, unassigned_permissions

from ...support.northd import Northd
from ..features.interconnect.conftest import eventually


@pytest.mark.each_release
def test_northd_assigns_a_renewed_permission(northbound, schema_root, short_path, request):
    def is_assigned():
        return any(
            "Service_Monitor" in dict(role["permissions"][1]) for role in transact(place, op.select("RBAC_Role", [], ["permissions"]))
        )

    northd = Northd(northbound, short_path, schema_root)
    request.addfinalizer(northd.stop)
    place = Places("OVN_Southbound", Path(), Path(), northd.southbound.file.with_suffix(".sock"), Path(), 60)
    eventually(is_assigned)
    assert unassigned_permissions(place) == {}
    transact(place, op.mutate("RBAC_Role", [], [["permissions", "delete", "Service_Monitor"]]))
    # Some releases repair the role themselves.
    if lost := unassigned_permissions(place):
        assert list(lost.values()) == ["Service_Monitor"]
        delete_permissions(place, list(lost))
    eventually(is_assigned)
    assert unassigned_permissions(place) == {}
