# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Measure the loss of a gateway failover for several values of ovn_gateway_detection_time, then count false failovers with the last one."""

from __future__ import annotations

import argparse
import json
import os
import re
import statistics
import sys
import time
from itertools import pairwise

from carrier_lab import claims, pinging, play, serves
from lab import CHASSIS, PROJECT, comes_true, host, rows, variables
from loss import Loss

# At most this many seconds of loss, with a detection time of up to FAST milliseconds.
TARGET, FAST = 1.0, 600
# The seconds for which the routers are pinged. They include the announcements that follow a failover.
OBSERVATION = 26


def bfd_sessions(column: str) -> str:
    """Return a column of all tunnel interfaces in the lab."""
    return "\n".join(host(name).check_output(f"ovs-vsctl --bare --columns={column} find Interface type=geneve") for name in CHASSIS)


def flaps() -> int:
    """Return how often BFD sessions have changed their state."""
    return sum(map(int, re.findall(r"flap_count=(\d+)", bfd_sessions("bfd_status"))))


def settle() -> None:
    """Wait until the preferred gateway is active, and BFD has negotiated its intervals."""
    assert comes_true(lambda: "forwarding=false" not in bfd_sessions("bfd_status")) and serves("host2")
    time.sleep(5)


def failover() -> float:
    """Freeze the active gateway's ovs-vswitchd, and return the longest gap in seconds."""
    settle()
    try:
        with pinging("failover") as loss:
            host("host2").check_output("systemctl kill --signal=STOP ovs-vswitchd")
            time.sleep(4)
            assert serves("host1")
    finally:
        host("host2").check_output("systemctl kill --signal=CONT ovs-vswitchd")
    return max(_actual_gap(loss, target) for target in loss.gap)


def failover_of_all_routers() -> float:
    """Freeze the active gateway's ovs-vswitchd, and return the longest gap of any router that the outside pings ten times a second."""
    settle()
    time.sleep(OBSERVATION)
    ports = rows("ovn-nbctl", "logical_router_port", "networks")
    addresses = [address for port in ports for address in re.findall(r"198\.18\.1\.\d+", port["networks"])]
    pings = " ".join(f"ping -nD -i 0.1 -w {OBSERVATION} {address} > /run/router-{address} &" for address in addresses)
    host("outside").check_output("ip neighbor flush dev eth1; systemd-run --quiet --collect --unit=routers sh -c %s", f"{pings} wait")
    time.sleep(3)
    try:
        host("host2").check_output("systemctl kill --signal=STOP ovs-vswitchd")
        frozen = time.time()
        assert comes_true(lambda: host("outside").run("systemctl is-active routers").rc, 2 * OBSERVATION)
    finally:
        host("host2").check_output("systemctl kill --signal=CONT ovs-vswitchd")
    gaps = []
    for address in addresses:
        replies = re.findall(r"\[([\d.]+)\] \d+ bytes from", host("outside").check_output(f"cat /run/router-{address}"))
        times = [float(each) for each in replies]
        assert times and times[0] < frozen < times[-1] - OBSERVATION / 2, f"{address} did not answer before and after the failover"
        gaps += [later - earlier for earlier, later in pairwise(times)]
    return round(max(gaps), 2)


def with_networks(count: int) -> str:
    """Return extra variables with further networks that have the same gateways as the scenario's."""
    (first,) = variables(PROJECT / "molecule/carrier/inventory")["ovn_networks"]
    others = [
        {**first, "name": f"net{number}", "ipv4_address": f"10.10.{number}.1/24", "ipv6_address": f"fd42:10:{number}::1/64"}
        for number in range(2, count + 1)
    ]
    return json.dumps({"ovn_networks": [first, *others]})


def _actual_gap(loss: Loss, target: str) -> float:
    """Scale a gap to the rate that ping achieved, which is lower than requested on a busy machine."""
    (elapsed,) = re.findall(r"time (\d+)ms", host("host1").check_output(f"cat /run/ping-{target}"))
    return round(loss.gap[target] / loss.pace * int(elapsed) / 1000 / (loss.sent[target] - 1), 2)


def observe(seconds: int, workers: int) -> None:
    """Print what happens to healthy gateways while each host runs busy processes."""
    settle()
    before, loads = (claims(), flaps()), []
    for name in CHASSIS * workers:
        host(name).check_output(f"systemd-run --quiet --collect --property=RuntimeMaxSec={seconds} sha256sum /dev/zero")
    with pinging("Pings") as loss:
        for _second in range(seconds):
            time.sleep(1)
            loads.append(os.getloadavg()[0])
    print(
        f"{seconds} s at a load average of {statistics.mean(loads):.1f} ({min(loads):.1f} to {max(loads):.1f}) on {os.cpu_count()} cores: "
        f"{claims() - before[0]} gateway takeovers, {flaps() - before[1]} BFD state changes. {loss}"
    )


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--times", type=int, nargs="+", default=[3000, FAST], help="detection times in milliseconds")
    parser.add_argument("--trials", type=int, default=5, help="failovers for each detection time")
    parser.add_argument("--networks", type=int, default=1, help="with more than one, measure inbound pings to all their routers")
    parser.add_argument("--load-seconds", type=int, default=600, help="duration of the load test; 0 skips it")
    parser.add_argument(
        "--load-workers", type=int, default=os.cpu_count(), help="busy processes on each host; 0 uses only the existing load"
    )
    options, missed = parser.parse_args(), False
    for milliseconds in options.times:
        play("site.yml", "--tags=networks", "-e", f"ovn_gateway_detection_time={milliseconds}", "-e", with_networks(options.networks))
        measure = failover if options.networks == 1 else failover_of_all_routers
        gaps = sorted(measure() for _trial in range(options.trials))
        print(f"{milliseconds} ms: gaps of {gaps} s, at a load average of {os.getloadavg()[0]:.1f}", flush=True)
        if milliseconds <= FAST and any(gap > TARGET for gap in gaps):
            print(f"The target of {TARGET} s was missed.")
            missed = True
    if options.load_seconds:
        observe(options.load_seconds, options.load_workers)
    return int(missed)


if __name__ == "__main__":
    sys.exit(main())
