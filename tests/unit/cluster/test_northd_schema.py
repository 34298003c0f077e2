# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""ovn-northd publishes the southbound schema for which it was built."""

from pathlib import Path

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.cluster.places import Places
from ansible_collections.overlay.ovn.plugins.module_utils.cluster.schema import northd_schema_version

from ...support.northd import Northd
from ...support.recompute import settle

pytestmark = pytest.mark.each_release


def test_the_version_is_known_once_northd_has_run(northbound, short_path, schema_root, request):
    place = Places("OVN_Northbound", Path(), Path(), Path(northbound.endpoint.removeprefix("unix:")), Path(), 10)
    assert northd_schema_version(place) == ""
    northd = Northd(northbound, short_path, schema_root)
    request.addfinalizer(northd.stop)
    settle(northbound)
    assert northd_schema_version(place) == northd.southbound.session().schema.version
