# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The failover table of the manual. host2 fails while the instances on host1 exchange packets with the outside."""

from contextlib import ExitStack

import pytest
from hardware import powered_off, set_ports, switch_port, unplugged
from lab import comes_true, host
from matrix_lab import CLUSTERS, DOWN, FAILOVER, LAYOUTS, NONE, PLANNED, SLOW, databases_stopped, suspended, use_southbound_on

# Sends from one port, and creates a file after each reply.
STREAM = """
import pathlib, select, socket, time
client = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
while True:
    client.sendto(b"stream", ("198.18.0.12", 7003))
    time.sleep(0.1)
    while select.select([client], [], [], 0)[0]:
        pathlib.Path("/run/stream-reply").write_bytes(client.recv(64))
"""
in_clusters = pytest.mark.parametrize("layout", CLUSTERS)
in_recommended_layouts = pytest.mark.parametrize("layout", ["cold_standby", *CLUSTERS])


def fail_and_repair(site, event, failure, active, standby):
    """Measure a failure, and then the failback of the flows that have failed over."""
    with ExitStack() as repair:
        with site.measuring(event, active, standby):
            repair.enter_context(failure)
        if site.layout in CLUSTERS:
            with site.measuring(f"{event}, repaired", active, standby):
                repair.close()
                site.await_health()
    site.await_health()


@pytest.mark.parametrize(
    "layout, active, standby",
    [
        ("no_witness", DOWN, DOWN),
        ("witness", FAILOVER, NONE),
        ("three_gateways", FAILOVER, NONE),
    ],
)
def test_power_loss(site, active, standby):
    if site.layout in CLUSTERS:
        use_southbound_on("host1", "host3")
        site.await_health()
    fail_and_repair(site, "power loss", powered_off("host2"), active, standby)


@pytest.mark.parametrize("layout", ["cold_standby"])
def test_power_loss_and_evacuation(site):
    with ExitStack() as repair:
        with site.measuring("power loss", DOWN, NONE):
            repair.enter_context(powered_off("host2"))
        site.play("evacuate", "-e", "ovn_hosts=host2")
        with site.measuring("the evacuated host boots", PLANNED, NONE):
            repair.close()
    with site.measuring("return_to_service", PLANNED, NONE):
        site.play("return_to_service", "-e", "ovn_hosts=host2")
        site.await_health()


@pytest.mark.parametrize("layout", ["no_witness"])
def test_a_udp_stream_to_a_published_port_resumes_after_a_slow_boot(site):
    outside, directory = host("outside"), "/etc/systemd/system/overlay-ovn-bridge-published.service.d"
    with ExitStack() as cleanup:
        host("host2").check_output(f"mkdir {directory} && echo '[Service]\nExecStartPre=sleep 5' > {directory}/slow.conf")
        cleanup.callback(lambda: host("host2").check_output(f"rm -r {directory} && systemctl daemon-reload"))
        outside.check_output("systemd-run --unit=stream python3 -c %s", STREAM)
        cleanup.callback(outside.check_output, "systemctl stop stream")
        assert comes_true(lambda: outside.file("/run/stream-reply").exists)
        with powered_off("host2"):
            pass
        site.await_health()
        outside.check_output("rm /run/stream-reply")
        assert comes_true(lambda: outside.file("/run/stream-reply").exists)


@in_clusters
def test_power_loss_of_the_database_leader(site):
    """A new neighbor makes host1 write to the dead server, and ovn-controller cannot take over while it waits for the reply."""
    neighbor = f"198.18.1.3{list(LAYOUTS).index(site.layout)}"
    host("outside").check_output(f"ip address replace {neighbor}/24 dev eth1")
    use_southbound_on("host2")
    site.await_health()
    with ExitStack() as repair, site.measuring("power loss of the database leader", SLOW, NONE):
        set_ports([switch_port("host2", each) for each in ("eth0", "eth1")], "down")
        host("host1").run(f"ip netns exec c2 ping -c 1 -W 1 {neighbor}")
        repair.enter_context(powered_off("host2"))
    site.await_health()


@pytest.mark.parametrize("layout", ["witness"])
def test_power_loss_of_the_witness(site):
    fail_and_repair(site, "power loss of the witness", powered_off("host3"), NONE, NONE)


@in_recommended_layouts
def test_uplink_cable(site):
    """The managed bridge does not use this cable."""
    active = {"physical": FAILOVER if site.layout in CLUSTERS else DOWN, "bridge": NONE}
    with ExitStack() as repair:
        with site.measuring("uplink cable", active, NONE):
            repair.enter_context(unplugged("host2"))
        if site.layout in CLUSTERS:
            with site.measuring("uplink cable, repaired", NONE, NONE):
                repair.close()
            with site.measuring("return_to_service", PLANNED, NONE):
                site.play("return_to_service", "-e", "ovn_hosts=host2")
    site.await_health()


@in_recommended_layouts
def test_underlay_cable(site):
    """The isolated host keeps its physical uplink, from which it must fence its routers."""
    limits = (SLOW, {"physical": FAILOVER, "bridge": NONE}) if site.layout in CLUSTERS else (DOWN, NONE)
    with ExitStack() as repair, site.measuring("underlay cable", *limits):
        repair.enter_context(unplugged("host2", interface="eth0"))
    site.await_health()


@in_recommended_layouts
def test_ovn_controller_hangs_and_is_killed(site):
    """Open vSwitch answers ARP requests itself, but needs ovn-controller for neighbor solicitations."""
    with ExitStack() as repair, site.measuring("ovn-controller hangs", {4: NONE, 6: DOWN}, NONE):
        repair.enter_context(suspended("host2", "ovn-controller"))
        host("outside").check_output("ip neighbor flush dev eth1")
        host("host2").check_output("ip neighbor flush dev ovnbr0")
    site.await_health()
    with site.measuring("ovn-controller is killed and restarts", PLANNED, NONE):
        host("host2").check_output("kill -KILL $(cat /run/ovn/ovn-controller.pid)")
        site.await_health()


@in_recommended_layouts
def test_database_outage(site):
    with ExitStack() as outage:
        with site.measuring("databases down", NONE, NONE):
            outage.enter_context(databases_stopped(site.central))
        with ExitStack() as repair:
            with site.measuring("power loss without databases", DOWN, NONE):
                repair.enter_context(powered_off("host2"))
            with site.measuring("boot without databases", DOWN, NONE):
                repair.close()
    site.await_health()
