# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Count the OpenFlow messages that one new NIC causes on a chassis, in a large network whose rules list the NICs."""

from __future__ import annotations

import subprocess
from contextlib import ExitStack
from itertools import count
from pathlib import Path
from tempfile import TemporaryDirectory

from ..support.fabric import DummyChassis, wait_for_chassis
from ..support.northd import Northd
from ..support.servers import schema_roots
from . import bench_cloud as cloud
from . import bench_kit as kit

NICS, LOCAL, ADDED, MAX_MESSAGES = 1000, 50, 3, 500
DATABASE = {"action": "allow", "protocol": "tcp", "destination_port": "5432"}
# Every fifth NIC has the ACL db, and the others, including the new ones, have web. The messages grow with the rule's local receivers.
RULES = {
    "db: ingress from web": {"db": {"ingress": [{**DATABASE, "source": ["web"]}]}},
    "web: egress to db": {"web": {"egress": [{**DATABASE, "destination": ["db"]}]}},
    "web: ingress from web": {"web": {"ingress": [{**DATABASE, "source": ["web"]}]}},
}


def run(report: kit.Report) -> None:
    """Report the messages and the CPU time of ovn-controller for each rule."""
    report.head(f"One new NIC among {NICS:,}, chassis with {LOCAL} of them (most of {ADDED})", "messages", "CPU seconds")
    nics = (
        {"network": "n0", "instance": f"c{number}", "security_acls": ["web" if number % 5 or number >= NICS else "db"]}
        for number in count()
    )
    with cloud.server() as northbound, TemporaryDirectory(prefix="b") as folder, ExitStack() as stack:
        cloud.apply(
            northbound,
            {
                "uplinks": [cloud.UPLINK],
                "network_acls": [{"name": "web"}, {"name": "db"}],
                "networks": [{**cloud.network(0, ()), "ipv4_address": "10.0.0.1/20"}],
                "network_nics": [next(nics) for _number in range(NICS)],
            },
        )
        northd = Northd(northbound, Path(folder), schema_roots()[0])
        stack.callback(northd.stop)
        chassis = DummyChassis(0, Path(folder), schema_roots()[0], northd.southbound, stack)
        ports = {f"p{number}": f"overlay-n0-instance-c{number}-eth0" for number in range(LOCAL)}
        chassis.plug(ports)
        chassis.wait_installed(ports)

        def cost(change: dict[str, object]) -> tuple[int, float]:
            messages, seconds = _messages(chassis), kit.cpu_seconds(chassis.controller.process.pid)
            cloud.apply(northbound, change)
            for _round in range(2):
                wait_for_chassis(northbound)
            return _messages(chassis) - messages, kit.cpu_seconds(chassis.controller.process.pid) - seconds

        for title, rules in RULES.items():
            cost({"network_acls": [{"name": name, **rules.get(name, {})} for name in ("web", "db")]})
            messages, seconds = map(max, zip(*(cost({"network_nics": [next(nics)]}) for _number in range(ADDED))))
            report.line(title, messages, seconds)
            report.target(f"new NIC among {NICS:,}: {title}", messages, MAX_MESSAGES, "messages")


def _messages(chassis: DummyChassis) -> int:
    """Return how many OpenFlow messages ovn-controller has sent."""
    control = next(chassis.folder.glob("ovn-controller*.ctl"))
    return int(subprocess.check_output(["ovs-appctl", "-t", str(control), "coverage/read-counter", "vconn_sent"]))
