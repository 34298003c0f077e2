# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Time a container from its start command to the first answered ping of its gateway, and an unchanged site run with an idle pool."""

from __future__ import annotations

import argparse
import statistics
import sys
import time
from typing import Any

from container_lab import load, play
from lab import host

TARGET, SITE_TARGET = 1.5, 1.15
BRIDGES = {"docker": ("bridge", "172.17.0.1"), "podman": ("podman", "10.88.0.1")}
ROUTER = "10.173.2.1"
SITE = {**load("files/dual_stack.yml"), "ovn_network_forwards": []}
POOLS = [
    {"name": "docker", "host": "host1", "network": "net2", "ipv4_range": "10.173.2.128/25", "size": 100},
    {"name": "podman", "host": "host1", "network": "net2", "ipv4_range": "10.173.2.64/26", "size": 20, "type": "podman"},
]


def start_seconds(runtime: str, network: str, gateway: str) -> float:
    """Return the time of one start. Creating and deleting the container are not measured."""
    name = f"{runtime}2"
    host("host1").check_output(
        f"{runtime} create --name {name} --network {network} --cap-add NET_RAW --volume /sys/fs/cgroup:/sys/fs/cgroup:ro "
        f"app timeout 30 sh -c 'until ping -c 1 -W 1 {gateway} > /dev/null; do :; done; echo answered'"
    )
    try:
        before, after = host("host1").check_output(f"date +%s.%N; {runtime} start --attach {name} | (read line && date +%s.%N)").split()
    finally:
        host("host1").check_output(f"{runtime} rm --force {name}")
    return float(after) - float(before)


def measure(runtime: str, network: str, pairs: int) -> float:
    """Print the medians, and return the median ratio. The order within the pairs alternates, and the first pair is discarded."""
    bridge, ovn = BRIDGES[runtime], (network, ROUTER)
    runs = [
        {each: start_seconds(runtime, *each) for each in ((ovn, bridge) if number % 2 else (bridge, ovn))} for number in range(pairs + 1)
    ][1:]
    low, ratio, high = statistics.quantiles(run[ovn] / run[bridge] for run in runs)
    print(
        f"{runtime}: {network} {statistics.median(run[ovn] for run in runs):.3f} s, bridge {statistics.median(run[bridge] for run in runs):.3f} s, "
        f"ratio {ratio:.2f} (quartiles {low:.2f} to {high:.2f}, {pairs} pairs, target {TARGET})"
    )
    return ratio


def site_seconds(pools: list[dict[str, Any]], runs: int) -> float:
    """Deploy the pools, and return the median time of an unchanged run."""
    play("site", **SITE, ovn_container_pools=pools)
    times = []
    for _run in range(runs):
        started = time.monotonic()
        assert not any(play("site", **SITE, ovn_container_pools=pools).changed.values())
        times.append(time.monotonic() - started)
    return statistics.median(times)


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--pairs", type=int, default=20)
    parser.add_argument("--runs", type=int, default=5)
    options = parser.parse_args()
    without, with_pool = site_seconds([], options.runs), site_seconds(POOLS[:1], options.runs)
    print(
        f"unchanged site: {without:.1f} s, with 100 idle addresses {with_pool:.1f} s, ratio {with_pool / without:.2f} (target {SITE_TARGET})"
    )
    play("site", **SITE, ovn_container_pools=POOLS)
    worst = max(measure(each, network, options.pairs) for each in BRIDGES for network in ("net2", f"0-{each}"))
    sys.exit(worst > TARGET or with_pool / without > SITE_TARGET)
