# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Time the announcement of 10 and 1,000 prefixes, from the start of Ansible until the router has them all. Run by bench-bgp.

The optional argument is the number of repetitions. The exit status is 1 if 1,000 prefixes take more than three times as long as 10.
"""

from __future__ import annotations

import json
import sys
import time
from collections.abc import Callable
from ipaddress import ip_address
from statistics import median

from lab import PROJECT, ask, comes_true, host, playbook

SCENARIO = PROJECT / "molecule" / "bgp"
INVENTORY = SCENARIO / "inventory"
SIZES = (10, 1000)
MAX_RATIO = 3


def prefixes(count: int) -> list[str]:
    """Return host routes in 198.19.128.0/17, which the scenario does not use."""
    return [f"{ip_address('198.19.128.1') + index}/32" for index in range(count)]


def seconds_until_learned(action: Callable[[], object], paths: int) -> float:
    """Run an action, and return the time until the router has the given number of paths in the benchmark's range."""

    def learned() -> int:
        table = json.loads(host("outside").check_output("vtysh -c 'show bgp ipv4 unicast 198.19.128.0/17 longer-prefixes json'"))
        return sum(map(len, table.get("routes", {}).values()))

    started = time.monotonic()
    action()
    assert comes_true(lambda: learned() == paths, 120)
    return time.monotonic() - started


def refresh() -> None:
    """Announce the prefixes in the database from both gateways."""
    run = playbook(str(SCENARIO / "refresh.yml"), "--inventory", str(INVENTORY))
    assert run.rc == 0, run.text


def with_role(count: int) -> float:
    """Time the role for the external routes of one NIC. A count of zero deletes the NIC."""
    ask(
        INVENTORY,
        "overlay.ovn.network_nic",
        network="net1",
        instance="bench",
        ipv4_routes_external=prefixes(count),
        state="present" if count else "absent",
        nb_connection="unix:/run/ovn/ovnnb_db.sock",
    )
    return seconds_until_learned(refresh, 2 * count)


def with_module(count: int) -> float:
    """Time the module on one gateway in its worst case, in which every prefix has a different next hop."""
    routes = {prefix: str(ip_address("198.18.128.1") + index) for index, prefix in enumerate(prefixes(count))}
    return seconds_until_learned(lambda: ask(INVENTORY, "overlay.ovn.bgp_speaker", routes={"UPLINK": routes}), count)


def main(repetitions: int) -> int:
    """Print the median times, and return the exit status."""
    ratios = []
    host("outside").check_output("ip address replace 198.18.255.254/17 dev eth1")
    for title, measure in (("module, one next hop per prefix", with_module), ("role, one network", with_role)):
        times: dict[int, list[float]] = {size: [] for size in SIZES}
        for size in SIZES * repetitions:
            times[size].append(measure(size))
            measure(0)
        few, many = (median(times[size]) for size in SIZES)
        ratios.append(many / few)
        print(f"{title}: {SIZES[0]} prefixes {few:.1f} s, {SIZES[1]} prefixes {many:.1f} s, ratio {many / few:.2f}")
    return int(max(ratios) > MAX_RATIO)


if __name__ == "__main__":
    sys.exit(main(int(sys.argv[1]) if sys.argv[1:] else 3))
