# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""A chassis is removed for its host name only where ovn-controller would write another: else each run would unbind its ports."""

from __future__ import annotations

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.host.chassis.identity import stale_rows
from ansible_collections.overlay.ovn.plugins.module_utils.host.chassis.southbound import Known
from ansible_collections.overlay.ovn.plugins.module_utils.host.chassis.spec import Chassis


@pytest.mark.parametrize(
    ("now", "stale"),
    [
        ({"hostname": "a.example.org"}, set()),
        ({"hostname": "b", "hostname-one": "a.example.org"}, set()),
        ({"hostname": "b"}, {"one"}),
        ({}, {"one"}),
    ],
)
def test_the_name_in_open_vswitch_counts_before_that_of_the_kernel(now, stale):
    chassis = Chassis(system_id="one", hostname="a", encap_ip=("198.18.0.11",), remote=(), bridge="br-int", datapath_type=None)
    assert stale_rows(chassis, now, [Known("one", "a.example.org", chassis.encap_ip)]) == stale
