# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Count the full recomputes of ovn-northd for each new NIC. The targets apply to OVN 26.03 (LAB_SUITE=sid)."""

from __future__ import annotations

import subprocess
from contextlib import ExitStack
from pathlib import Path
from tempfile import TemporaryDirectory

from ..support.northd import Northd
from ..support.servers import Server, schema_roots
from . import bench_cloud as cloud
from . import bench_kit as kit

NICS = 5
NODES = ("northd", "lflow")
NAMED = {**cloud.WEB, "ingress": [*cloud.WEB["ingress"], {"action": "allow", "source": ["web"]}], "egress": [{"action": "allow"}]}
NO_DNS = {"dns_mode": "none"}
# The options of the network and of the new NICs, and the most recomputes on OVN 26.03.
CASES: dict[str, tuple[dict[str, object], dict[str, str], int]] = {
    "DNS": ({}, {}, 2),
    "DNS, port security": ({"port_security": True}, {}, 2),
    "no DNS": (NO_DNS, {}, 0),
    "no DNS, port security": ({**NO_DNS, "port_security": True}, {}, 0),
    "no DNS, no ACL": ({**NO_DNS, "security_acls": []}, {}, 0),
    "no DNS, no ACL, limits_max": ({**NO_DNS, "security_acls": []}, {"limits_max": "10Mbit"}, 1),
}


def run() -> None:
    """Report the recomputes for each case, by default in a dual-stack network with NAT and an ACL whose rules list the NICs."""
    kit.print_head(f"Recomputes per new NIC with allocated addresses (most of {NICS})", *NODES, "target")
    with cloud.server() as northbound, TemporaryDirectory(prefix="b") as folder, ExitStack() as stack:
        stack.callback(Northd(northbound, Path(folder), schema_roots()[0]).stop)
        networks = [{**cloud.network(number), **options} for number, (options, _nic, _limit) in enumerate(CASES.values())]
        cloud.apply(northbound, {**cloud.document(len(networks)), "networks": networks, "network_acls": [NAMED]})
        for network, (title, (_options, nic, limit)) in zip(networks, CASES.items()):
            counts = [
                _add_nic(northbound, folder, {"network": network["name"], "instance": f"new{number}", **nic}) for number in range(NICS)
            ]
            kit.print_row(title, *map(max, zip(*counts)), limit)


def _add_nic(northbound: Server, folder: str, nic: dict[str, str]) -> list[int]:
    """Create a NIC and return the number of recomputes of each engine node."""
    appctl = ["ovs-appctl", "-t", f"{folder}/northd.ctl"]
    _settle(northbound)
    subprocess.check_output([*appctl, "inc-engine/clear-stats"])
    cloud.apply(northbound, {"network_nics": [nic]})
    _settle(northbound)
    return [int(subprocess.check_output([*appctl, "inc-engine/show-stats", node, "recompute"])) for node in NODES]


def _settle(northbound: Server) -> None:
    """Wait until ovn-northd has processed the last change, and then its own writes."""
    for _round in range(2):
        subprocess.check_output(["ovn-nbctl", f"--db={northbound.endpoint}", "--timeout=60", "--wait=sb", "sync"])
