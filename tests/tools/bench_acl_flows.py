# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Count the OpenFlow rules on a chassis when all networks share one ACL."""

from __future__ import annotations

import re
from contextlib import ExitStack
from pathlib import Path
from tempfile import TemporaryDirectory

from ..support.fabric import DummyChassis, wait_for_chassis
from ..support.northd import Northd
from ..support.servers import schema_roots
from . import bench_cloud as cloud
from . import bench_kit as kit

NETWORKS = 250
# The chassis has one NIC in every fifth network.
LOCAL = range(0, NETWORKS, 5)
MAX_FLOWS = 50_000
EGRESS = {**cloud.WEB, "egress": [{"action": "allow"}]}
NAMED = {**EGRESS, "ingress": [*cloud.WEB["ingress"], {"action": "allow", "source": ["web"]}]}
ACLS = {
    "one ingress rule": cloud.WEB,
    "plus an egress rule": EGRESS,
    "plus a rule that names the ACL": NAMED,
    "all three, flavor incus": {**NAMED, "flavor": "incus"},
    "ingress rule and egress to @external": {**cloud.WEB, "egress": [{"action": "allow", "destination": ["@external"]}]},
}


def run(report: kit.Report) -> None:
    """Report the flow count for each variant of the ACL."""
    report.head(f"One ACL on {NETWORKS} networks of {cloud.EACH} NICs, chassis with {len(LOCAL)} NICs (once)", "flows")
    with cloud.server() as northbound, TemporaryDirectory(prefix="b") as folder, ExitStack() as stack:
        cloud.apply(northbound, cloud.document(NETWORKS))
        northd = Northd(northbound, Path(folder), schema_roots()[0])
        stack.callback(northd.stop)
        chassis = DummyChassis(0, Path(folder), schema_roots()[0], northd.southbound, stack)
        ports = {f"p{number}": f"overlay-n{number}-instance-c{number}-0-eth0" for number in LOCAL}
        chassis.plug(ports)
        chassis.wait_installed(ports)
        for suffix in ("", ", port security"):
            if suffix:
                cloud.apply(northbound, {"networks": [{**cloud.network(number), "port_security": True} for number in range(NETWORKS)]})
            for title, acl in ACLS.items():
                cloud.apply(northbound, {"network_acls": [acl]}, changed=bool(suffix) or acl is not cloud.WEB)
                wait_for_chassis(northbound)
                flows = int(re.findall(r"rules:(\d+)", chassis.appctl("memory/show"))[0])
                report.line(title + suffix, flows)
                report.target(f"shared ACL: {title}{suffix}", flows, MAX_FLOWS, "flows")
