# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Time a container from its start command to the first answered ping of its gateway, in paired runs on OVN and on the default bridge."""

from __future__ import annotations

import argparse
import statistics
import sys

from lab import host

TARGET = 1.5
BRIDGES = {"docker": ("bridge", "172.17.0.1"), "podman": ("podman", "10.88.0.1")}
OVN = ("net2", "10.173.2.1")


def start_seconds(runtime: str, network: str, gateway: str) -> float:
    """Return the time of one start. Creating and deleting the container are not measured."""
    name = f"{runtime}2"
    host("host1").check_output(f"{runtime} create --name {name} --network {network} --cap-add NET_RAW --volume /sys/fs/cgroup:/sys/fs/cgroup:ro "
                               f"app timeout 30 sh -c 'until ping -c 1 -W 1 {gateway} > /dev/null; do :; done; echo answered'")
    try:
        before, after = host("host1").check_output(f"date +%s.%N; {runtime} start --attach {name} | (read line && date +%s.%N)").split()
    finally:
        host("host1").check_output(f"{runtime} rm --force {name}")
    return float(after) - float(before)


def measure(runtime: str, pairs: int) -> float:
    """Print the medians, and return the median ratio. The order within the pairs alternates, and the first pair is discarded."""
    bridge = BRIDGES[runtime]
    runs = [{each: start_seconds(runtime, *each) for each in ((OVN, bridge) if number % 2 else (bridge, OVN))} for number in range(pairs + 1)][1:]
    low, ratio, high = statistics.quantiles(run[OVN] / run[bridge] for run in runs)
    print(f"{runtime}: OVN {statistics.median(run[OVN] for run in runs):.3f} s, bridge {statistics.median(run[bridge] for run in runs):.3f} s, "
          f"ratio {ratio:.2f} (quartiles {low:.2f} to {high:.2f}, {pairs} pairs, target {TARGET})")
    return ratio


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--pairs", type=int, default=20)
    sys.exit(max(measure(each, parser.parse_args().pairs) for each in BRIDGES) > TARGET)
