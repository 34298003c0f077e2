# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Operations on the lab of this scenario, which the failover benchmark also uses."""

from pathlib import Path

from lab import CHASSIS, Instance, comes_true, host, playbook, rows
from loss import pinging as pinging_from

OUTSIDE = {"inet": "198.18.1.1", "inet6": "fd42:18:1::1"}
PINGER = Instance("c1", "host1", "net1", netns="c1")


def pinging(what):
    return pinging_from(PINGER, OUTSIDE, what)


def play(name, *options, succeeds=True):
    run = playbook(name, "--inventory", str(Path(__file__).parents[1] / "inventory"), *options)
    assert (run.rc == 0) == succeeds, run.text[-6000:]
    return run


def gateway():
    (port,) = rows("ovn-sbctl", "port_binding", "chassis", where="logical_port=cr-overlay-net1-lr-lrp-ext")
    return {row["_uuid"]: row["name"] for row in rows("ovn-sbctl", "chassis", "_uuid", "name")}.get(port["chassis"])


def serves(name, seconds=60):
    """Wait until the instance reaches the outside through this gateway."""
    return comes_true(lambda: gateway() == name and all(map(PINGER.pings, OUTSIDE.values())), seconds)


def claims():
    """Return how often any chassis has taken over the gateway."""
    return sum(
        int(host(name).run("grep -c 'cr-overlay-net1-lr-lrp-ext: Claiming' /var/log/ovn/ovn-controller.log").stdout) for name in CHASSIS
    )
