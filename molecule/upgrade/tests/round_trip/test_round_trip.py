# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The release check: one uninterrupted upgrade of a RAFT cluster, and its rollback."""

import pytest
from loss import PACE
from upgrade_lab import SITES, failover_works, new_port_works, nothing_lost


@pytest.mark.parametrize("site", SITES[:1], indirect=True, ids=lambda site: site.suite)
def test_upgrade_and_rollback(site):
    def require_working(release):
        site.assert_runs(release)
        assert new_port_works()
        assert failover_works()
        site.play("status.yml")

    with nothing_lost():
        with site.pings("OVN restarts") as loss:
            site.upgrade(stop_after=site.phases[-1])
        with site.pings("Open vSwitch restarts"):
            site.upgrade()
    require_working(site.target_release)
    with nothing_lost(), site.pings("rollback"):
        site.upgrade(rollback=True)
    require_working(site.release)
    loss.require_below(PACE)
