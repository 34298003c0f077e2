# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Benchmark reachability checks of 100 x 100 instances, the simulation of a change, and graphs."""

from __future__ import annotations

import os
from pathlib import Path

from ansible_collections.overlay.ovn.plugins.module_utils.tasks import networks, reachability, topology_graph

from ..support.northd import Northd
from ..support.servers import Server
from . import bench_cloud as cloud
from . import bench_kit as kit

SIZES, AT_MOST = (100, 1000), 60
ASKED = [f"n{number}" for number in range(100 // cloud.EACH)]
OPEN = {**cloud.WEB, "egress": [{"action": "allow"}]}
PEERS = [{"network": one, "target_network": other} for one in ASKED for other in ASKED if one < other]
MATRIX = {"from": ASKED, "to": ASKED, "port": 443}


def run(report: kit.Report) -> None:
    for nics in SIZES:
        with cloud.server() as private:
            northd = Northd(private, private.folder, Path(os.environ["OVN_TEST_SCHEMAS"]))
            try:
                _ask(report, nics, private, {"sb_connection": [northd.southbound.endpoint]})
            finally:
                northd.stop()


def _ask(report: kit.Report, nics: int, private: Server, south: dict) -> None:
    def params(module, **options) -> dict:
        return {**{name: spec.get("default") for name, spec in module.ARGUMENTS.items()}, **cloud.params(private, {**south, **options})}

    def matrix() -> None:
        (found,) = reachability.run_reachability(params(reachability, expectations=[MATRIX], ignore_down=True), False)["expectations"]
        assert found["met"] and found["checked"] == 2 * 100 * 99, found

    def simulation() -> None:
        asked = params(networks, network_acls=[cloud.WEB], expectations=[{**MATRIX, "from": ["c0-0"]}], unmet="warn")
        assert networks.run_networks(asked, True)["expectations"][0]["changes"]

    cloud.apply(private, {**cloud.document(nics // cloud.EACH), "network_acls": [OPEN], "network_peers": PEERS, "wait": "sb", **south})
    report.head(f"Questions to {nics:,} NICs in both families, once each", "seconds")
    report.line("a picture", kit.clock(lambda: topology_graph.run_topology_graph(params(topology_graph), False)))
    report.line("a rehearsal, with 1 x 100 pairs", kit.clock(simulation))
    seconds = kit.clock(matrix)
    report.line("100 x 100 pairs, there and back", seconds)
    report.target(f"100 x 100 pairs among {nics:,} NICs", seconds, AT_MOST, "s")
