# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Measure the CPU time of expectations: one in an unchanged site, and one between two whole networks."""

from __future__ import annotations

import ctypes
import os
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from functools import partial
from typing import Any

from ..support.northd import Northd
from ..support.servers import schema_roots
from . import bench_cloud as cloud
from . import bench_kit as kit

NETWORKS, MAX_UNCHANGED = 100, 3.5
GROUP_SIZES, MAX_GROWTH = (20, 200), 15
ACL = {
    "name": "web",
    "ingress": [{**cloud.WEB["ingress"][0], "source": ["web"]}],
    "egress": [{"action": "allow", "destination": ["@external"]}],
}
PR_SET_CHILD_SUBREAPER = 36


def run(report: kit.Report) -> None:
    """Report the CPU time of the modules and of the programs that they start, without that of the live database servers."""
    unchanged(report)
    groups(report)


def unchanged(report: kit.Report) -> None:
    """Run the modules of an unchanged site: the comparison, and with an expectation also the final verification."""
    report.head(f"Unchanged site with {NETWORKS * cloud.EACH:,} NICs (once)", "CPU seconds")
    config, expectations = _config(NETWORKS, cloud.EACH), [{"from": ["c0-0"], "to": ["c0-1"], "port": 443}]
    compared = {**config, "_ansible_check_mode": True, "report_rows": 0}
    with _site(config) as cost:
        seconds = {
            "comparison": cost("networks", **compared),
            "comparison with an expectation": cost("networks", **compared, expectations=expectations, verify_unchanged=False),
            "final verification": cost("reachability", expectations=expectations, ignore_down=True),
        }
    for line in seconds.items():
        report.line(*line)
    report.target("unchanged site with one expectation, against none", sum(seconds.values()) / seconds["comparison"] - 1, MAX_UNCHANGED)


def groups(report: kit.Report) -> None:
    """Verify that an ACL blocks a port between two peered networks."""
    report.head("reachable: false between two networks (once)", "CPU seconds")
    seconds = []
    for size in GROUP_SIZES:
        with _site({**_config(2, size), "network_peers": [{"network": "n0", "target_network": "n1"}]}) as cost:
            seconds.append(
                cost("reachability", expectations=[{"from": ["n0"], "to": ["n1"], "port": 22, "reachable": False}], ignore_down=True)
            )
        report.line(f"{size} NICs each", seconds[-1])
    report.target(f"two networks of {GROUP_SIZES[1]} NICs, against {GROUP_SIZES[0]}", seconds[1] / seconds[0], MAX_GROWTH)


def _config(networks: int, size: int) -> dict[str, Any]:
    """Return networks with an ACL, port security and a forward each."""
    return {
        "uplinks": [cloud.UPLINK],
        "network_acls": [ACL],
        "networks": [{**cloud.network(number), "port_security": True} for number in range(networks)],
        "network_nics": [cloud.nic(number, place) for number in range(networks) for place in range(size)],
        "network_forwards": [
            {
                "network": f"n{number}",
                "listen_address": f"198.19.0.{number + 1}",
                "ports": [{"protocol": "tcp", "listen_port": "443", "target_instance": f"c{number}-0"}],
            }
            for number in range(networks)
        ],
    }


@contextmanager
def _site(config: dict[str, Any]) -> Iterator[Callable[..., float]]:
    """Apply a configuration, and yield a function that returns the CPU time of a successful module run."""
    with cloud.server() as northbound:
        northd = Northd(northbound, northbound.folder, schema_roots()[0])
        connections = {"nb_connection": [northbound.endpoint], "sb_connection": [northd.southbound.endpoint], "timeout": kit.TIMEOUT}
        try:
            cloud.apply(northbound, {**config, "wait": "sb", "wait_timeout": kit.TIMEOUT})
            yield lambda module, **arguments: kit.in_fork(partial(_cpu_seconds, module, {**connections, **arguments}))
        finally:
            northd.stop()


def _cpu_seconds(module: str, arguments: dict[str, Any]) -> float:
    """Run a module. This process adopts the ovn-trace daemons, so that their time counts."""
    ctypes.CDLL(None).prctl(PR_SET_CHILD_SUBREAPER, 1, 0, 0, 0)
    kit.module(module, arguments)
    with suppress(ChildProcessError):
        while True:
            os.wait()
    return kit.cpu_seconds(os.getpid())
