# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Measure for how long new connections to a health-checked pool fail after the host of a backend loses power."""

from __future__ import annotations

import argparse
import os
import sys
import time

from connections import background
from hardware import powered_off, set_ports, switch_port
from lab import CHASSIS, PROGRAMS, comes_true, host, underlay
from pool_lab import ADDRESS, activate_northd, deploy, leaders, served_by

# In seconds: the targets for a follower and for the southbound leader, and the duration of a trial.
TARGET, CENTRAL_TARGET, DURATION = 5, 12, 20
CASES = ("follower", "northd", "leader")


def database_server(name: str) -> str | None:
    """Return the host whose southbound server the ovn-controller of a host uses."""
    connections = host(name).check_output("ss -Htnp state established dport = :6642")
    lines = [line for line in connections.splitlines() if "ovn-controller" in line]
    return next((each for each in CHASSIS for line in lines if f"{underlay(each)}:6642" in line), None)


def move_controllers(victim: str) -> None:
    """Restart the other ovn-controllers until they use another server. They pick one at random."""
    for name in set(CHASSIS) - {victim}:
        while comes_true(lambda name=name: database_server(name)) == victim:
            host(name).check_output("ovn-appctl -t ovn-controller exit --restart; systemctl restart ovn-controller")


def choose_victim(case: str) -> str:
    """Prepare a case. The leader is also the active ovn-northd, and the other ovn-controllers keep their servers unless it is a follower."""
    (leader,) = comes_true(lambda: leaders("sb"))
    # host2 is the active gateway.
    followers = [name for name in ("host2", "host3", "host1") if name not in (leader, *leaders("nb"))]
    victim = leader if case == "leader" else followers[0]
    activate_northd(victim if case == "northd" else leader)
    if case == "follower":
        move_controllers(victim)
    return victim


def outage(victim: str) -> float:
    """Return the seconds from the crash to the start of the last connection that failed."""
    with background("outside", "connect", f"exec python3 {PROGRAMS}/connect.py {ADDRESS} 80"):
        time.sleep(2)
        set_ports([switch_port(victim, each) for each in ("eth0", "eth1")], "down")
        crashed = time.time()
        with powered_off(victim):
            time.sleep(max(0, crashed + DURATION + 1 - time.time()))
            lines = host("outside").check_output("cat /run/connect").splitlines()
    results = [(float(started) - crashed, answer) for started, answer in map(str.split, lines)]
    assert {answer for started, answer in results if started > DURATION / 2} - {"failed"}, "The pool does not answer at all."
    return round(max((started for started, answer in results if answer == "failed"), default=0), 1)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--cases", nargs="+", choices=CASES, default=CASES, help="the role of the crashed host in the control plane")
    parser.add_argument("--trials", type=int, default=1, help="crashes for each case")
    parser.add_argument("--deployed", action="store_true", help="the lab already has the pool and its servers")
    options, missed = parser.parse_args(), False
    if not options.deployed:
        deploy()
    for case in list(options.cases) * options.trials:
        assert served_by(CHASSIS, 120)
        victim = choose_victim(case)
        assert served_by(CHASSIS, 120)
        time.sleep(5)  # BFD negotiates its intervals
        clients = [name for name in CHASSIS if name != victim and database_server(name) == victim]
        seconds, target = outage(victim), CENTRAL_TARGET if case == "leader" else TARGET
        missed |= seconds > target
        print(
            f"{case}: connections failed for {seconds} s (target: {target} s) after the crash of {victim}, the database server of "
            f"{', '.join(clients) or 'no other host'}, at a load average of {os.getloadavg()[0]:.1f}",
            flush=True,
        )
    return int(missed)


if __name__ == "__main__":
    sys.exit(main())
