# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Central hosts and chassis with RHEL's units and user, and a chassis with externally managed daemons in other directories."""

from __future__ import annotations

import pytest
from conftest import C1, C4, daemons, play
from lab import CHASSIS, comes_true, host


def test_instances_reach_each_other_and_the_outside() -> None:
    assert comes_true(lambda: C1.addresses() and C4.addresses() and C4.pings(C1.address("inet")) and C4.pings("198.18.1.1"), 60)


@pytest.mark.parametrize("name", CHASSIS)
def test_no_daemon_is_root_or_can_sign(name: str) -> None:
    assert daemons(name) == {f"openvswitch {each}" for each in ("ovnnb_db.db", "ovnsb_db.db", "ovn-northd", "ovn-controller")}
    assert not host(name).run("find /etc/overlay-ovn ! -user root").stdout


def test_systemd_restarts_ovn_northd_after_it_is_killed() -> None:
    host("host1").check_output("kill -KILL $(cat /run/ovn/ovn-northd.pid)")
    assert comes_true(lambda: host("host1").run("ovn-appctl -t ovn-northd status").rc == 0)


def test_daemons_can_read_new_keys() -> None:
    run = play("rotate.yml")
    assert run.rc == 0, run.text[-4000:]
    for name in CHASSIS:
        host(name).check_output("runuser -u openvswitch -- test -r /etc/ovn/pki/chassis/current/key.pem")


def test_only_a_controller_of_ours_is_stopped() -> None:
    run = play("evacuate.yml", "-e", "ovn_hosts=host3,host4 ovn_evacuate_services=stop")
    assert "host4 because ovn_manage_services" in " ".join(run.text.split()), run.text[-4000:]
    assert run.rc != 0 and not any(run.changed.values())
    run = play("evacuate.yml", "-e", "ovn_hosts=host3 ovn_evacuate_services=stop")
    assert run.rc == 0 and not host("host3").service("ovn-controller").is_running, run.text[-4000:]
