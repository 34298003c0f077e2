# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Pull cables, kill services and crash hosts while an instance pings the outside. The order of the gateways is host2, host1, host3."""

import time

import pytest
from carrier_lab import claims, gateway, pinging, play, serves
from hardware import powered_off, unplugged
from lab import CHASSIS, comes_true, host, rows

MONITOR, CENTRAL = "overlay-ovn-uplink-monitor", "overlay-ovn-uplink-failover"
NORMAL = {"host2": 32767, "host1": 32766, "host3": 32765}


def priorities():
    return {row["chassis_name"]: int(row["priority"]) for row in rows("ovn-nbctl", "ha_chassis", "chassis_name", "priority")}


def reporting():
    return {row["name"] for row in rows("ovn-sbctl", "chassis", "name", "other_config") if "overlay_failed_uplinks" in row["other_config"]}


def systemctl(command, names=CHASSIS):
    for name in names:
        host(name).check_output(f"systemctl {command}")


def make_leader(name):
    for short, database in (("nb", "OVN_Northbound"), ("sb", "OVN_Southbound")):
        control = f"ovn-appctl -t /run/ovn/ovn{short}_db.ctl"
        for _attempt in range(30):
            leaders = [each for each in CHASSIS if "Role: leader" in host(each).run(f"{control} cluster/status {database}").stdout]
            if leaders == [name]:
                break
            # A leader hands over to a member that is connected.
            for leader in leaders:
                with unplugged(*set(CHASSIS) - {name, leader}, interface="eth0"):
                    systemctl(f"restart ovn-ovsdb-server-{short}", [leader])
                    time.sleep(3)
            time.sleep(3)
        assert leaders == [name]


def host2_stands_by(seconds=30):
    """Wait until host2 has recovered, and ranks directly below the active host1."""
    return comes_true(lambda: priorities() == {"host1": 32766, "host2": 1, "host3": 0}, seconds) and serves("host1")


@pytest.fixture(autouse=True)
def _healthy():
    """The last central service that stops restores the priorities, which is quicker than return_to_service."""
    assert comes_true(lambda: not reporting())
    for command in ("stop", "start"):
        systemctl(f"{command} {CENTRAL}")
    assert comes_true(lambda: not reporting() and priorities() == NORMAL) and serves("host2")


def test_a_pulled_cable_fails_over_and_returns_by_playbook():
    assert "ovn-controller" in {
        row["role"] for row in rows("ovn-sbctl", "connection", "role", "target") if row["target"].startswith("pssl:")
    }
    assert "pem" not in host("host2").file("/usr/local/lib/overlay-ovn/uplink-monitor.json").content_string
    with pinging("the active gateway loses its carrier") as failover, unplugged("host2"):
        assert serves("host1")
    before = claims()
    with pinging("the carrier returns") as recovery:
        assert host2_stands_by()
    assert not any(play("site.yml").changed.values())
    play("drift.yml")
    status = play("status.yml").text
    assert "gateway-demoted" not in status and "return_to_service" in status and claims() == before
    with pinging("return_to_service after the failover") as failback:
        play("return_to_service.yml", "-e", "ovn_hosts=host2")
        assert gateway() == "host2"
    assert comes_true(lambda: priorities() == NORMAL)
    failover.require_below(8)
    recovery.require_below(1)
    failback.require_below(2)


def test_a_recovered_gateway_relieves_an_evacuated_one():
    with unplugged("host2"):
        assert serves("host1")
    assert host2_stands_by()
    with pinging("evacuation to a recovered gateway") as loss:
        play("evacuate.yml", "-e", "ovn_hosts=host1")
        assert gateway() == "host2"
    play("return_to_service.yml", "-e", "ovn_hosts=host1")
    loss.require_below(2)


def test_a_flap_of_two_seconds_moves_nothing():
    before = claims()
    with unplugged("host2"):
        time.sleep(2)
    time.sleep(5)
    assert claims() == before and priorities() == NORMAL and serves("host2")


def test_the_cable_of_a_standby_moves_nothing():
    before = claims()
    with pinging("a standby loses its carrier") as loss, unplugged("host1"):
        assert comes_true(lambda: priorities()["host1"] == 0)
    assert claims() == before
    loss.require_below(1)


def test_a_flapping_cable_moves_the_gateway_once():
    with unplugged("host2"):
        assert serves("host1")
    before = claims()
    with pinging("the cable keeps flapping") as loss:
        for _flap in range(10):
            with unplugged("host2"):
                time.sleep(1)
            time.sleep(1.5)
    assert host2_stands_by() and claims() == before
    loss.require_below(1)


def test_the_network_stays_if_the_last_uplink_fails_too():
    with unplugged("host1", "host2"):
        assert serves("host3")
        with unplugged("host3"):
            assert comes_true(lambda: reporting() == set(CHASSIS))
            time.sleep(3)
            assert gateway() == "host3"
        assert comes_true(lambda: reporting() == {"host1", "host2"} and priorities()["host3"] == NORMAL["host3"])
        time.sleep(3)
        assert serves("host3")
        assert "last gateway" in play("evacuate.yml", "-e", "ovn_hosts=host3", succeeds=False).text


def test_playbooks_accept_a_demotion():
    with unplugged("host2"):
        assert serves("host1")
        before = claims()
        assert not any(play("site.yml").changed.values())
        play("drift.yml")
        assert "gateway-demoted" in play("status.yml", succeeds=False).text
        systemctl(f"restart {MONITOR} {CENTRAL}")
        assert serves("host1") and claims() == before
        with pinging("a gateway without carrier returns to service") as loss:
            play("evacuate.yml", "-e", "ovn_hosts=host2")
            play("return_to_service.yml", "-e", "ovn_hosts=host2 ovn_wait_timeout=15")
        assert serves("host1")
    assert host2_stands_by()
    assert "gateway-demoted" not in play("status.yml").text
    loss.require_below(5)


def test_a_new_gateway_without_carrier_is_not_added():
    stages = ("site.yml", "--tags", "uplinks,networks")
    host("host1").check_output(
        "ovn-nbctl --no-leader-only remove ha_chassis_group overlay-net1 ha_chassis"
        " $(ovn-nbctl --no-leader-only --bare --columns=_uuid find ha_chassis chassis_name=host2)"
    )
    assert serves("host1")
    before = claims()
    with unplugged("host2"):
        assert "net1 to host2 would cut off" in play(*stages, "-e", "ovn_wait_timeout=2", succeeds=False).text
        (group,) = rows("ovn-nbctl", "ha_chassis_group", "ha_chassis", where="name=overlay-net1")
        assert len(group["ha_chassis"].split()) == 2 and claims() == before and serves("host1")
    play(*stages)
    assert serves("host2")


def test_killed_services_restart():
    systemctl(f"kill --signal=KILL {MONITOR} {CENTRAL}")
    with unplugged("host2"):
        assert serves("host1")


def test_a_hung_monitor_is_replaced():
    with unplugged("host2"):
        assert serves("host1")
        systemctl(f"kill --signal=STOP {MONITOR}", ["host2"])
    assert host2_stands_by(120)


def test_stopped_services_leave_no_demotion():
    with unplugged("host2"):
        assert serves("host1")
        systemctl(f"stop {MONITOR}", ["host2"])
        assert host2_stands_by()
        systemctl(f"start {MONITOR}", ["host2"])
        assert comes_true(lambda: priorities()["host2"] == 0) and serves("host1")
        before = claims()
        systemctl(f"stop {CENTRAL}", ["host1", "host2"])
        assert serves("host1") and claims() == before
        systemctl(f"stop {CENTRAL}", ["host3"])
        assert comes_true(lambda: priorities() == NORMAL)
    assert serves("host2")
    assert "failover-service" in play("status.yml", succeeds=False).text
    play("site.yml")
    systemctl(f"is-active {CENTRAL}")


def test_failover_survives_the_crash_of_the_raft_leader():
    make_leader("host3")
    assert serves("host2")
    with powered_off("host3"):
        with pinging("the carrier is lost just after the leader crashed"), unplugged("host2"):
            assert serves("host1")
        assert host2_stands_by()
    systemctl(f"is-active {CENTRAL}", ["host3"])


def test_a_booting_gateway_attracts_no_traffic():
    drop_in = "/etc/systemd/system/ovn-controller.service.d/delay.conf"
    host("host2").check_output(f"mkdir -p $(dirname {drop_in}); echo '[Unit]\nConditionPathExists=/run/ready' > {drop_in}")
    try:
        with powered_off("host2"):
            assert serves("host1")
        with pinging("Open vSwitch runs without ovn-controller") as loss:
            systemctl("is-active ovs-vswitchd", ["host2"])
            time.sleep(15)
    finally:
        host("host2").check_output(f"rm {drop_in}; systemctl daemon-reload")
        with pinging("ovn-controller starts"):
            systemctl("start ovn-controller", ["host2"])
            assert serves("host2")
    loss.require_below(1)


def test_failover_works_after_a_rotation_of_the_cas():
    play("rotate.yml", "-e", "ovn_rotate=authorities")
    with unplugged("host2"):
        assert serves("host1")


def test_removal_restores_the_priorities():
    def files():
        return "".join(
            host(name).run("find /etc/systemd /usr/local/lib -name '*uplink-monitor*' -o -name '*uplink-failover*'").stdout
            for name in CHASSIS
        )

    with unplugged("host2"):
        assert serves("host1")
        play("site.yml", "-e", "ovn_uplink_failover=false")
        assert priorities() == NORMAL and not reporting() and not files()
        assert any(play("site.yml", "--check", "--diff").changed.values()) and not files()
        assert "failover-service" not in play("status.yml", succeeds=False).text
        play("site.yml")
        assert serves("host1")
    play("teardown.yml", "-e", "ovn_teardown_confirm=true")
    assert not files()
