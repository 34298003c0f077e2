# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Measure the loss of a gateway failover for several values of ovn_gateway_detection_time, then count false failovers with the last one."""

from __future__ import annotations

import argparse
import os
import re
import statistics
import sys
import time

from carrier_lab import claims, pinging, play, serves
from lab import CHASSIS, comes_true, host
from loss import Loss

# At most this many seconds of loss, with a detection time of up to FAST milliseconds.
TARGET, FAST = 1.0, 600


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
    parser.add_argument("--load-seconds", type=int, default=600, help="duration of the load test; 0 skips it")
    parser.add_argument(
        "--load-workers", type=int, default=os.cpu_count(), help="busy processes on each host; 0 uses only the existing load"
    )
    options, missed = parser.parse_args(), False
    for milliseconds in options.times:
        play("site.yml", "--tags=networks", "-e", f"ovn_gateway_detection_time={milliseconds}")
        gaps = sorted(failover() for _trial in range(options.trials))
        print(f"{milliseconds} ms: gaps of {gaps} s, at a load average of {os.getloadavg()[0]:.1f}", flush=True)
        if milliseconds <= FAST and any(gap > TARGET for gap in gaps):
            print(f"The target of {TARGET} s was missed.")
            missed = True
    if options.load_seconds:
        observe(options.load_seconds, options.load_workers)
    return int(missed)


if __name__ == "__main__":
    sys.exit(main())
