# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Measure what the playbooks cost the controller on a site with ten instances per host. The argument is the number of hosts.

The databases are real. Ansible packs and sends each module for a host, but the result is simulated.
"""

from __future__ import annotations

import os
import resource
import sys
import tempfile
from pathlib import Path

from ..support.cloud import Cloud
from ..support.servers import schema_roots
from . import bench_kit as kit

NEEDS_CERTIFICATE = {"certificates": {"chassis": {"request": {"pem": "request"}, "differs": True, "usable": False, "reason": "missing"}}}


def measure(cloud: Cloud, title: str, *arguments: str) -> None:
    """Run a playbook and print its figures."""
    before = sum(os.times()[2:4])
    run = cloud.play(*arguments)
    if run.status:
        sys.exit(run.text[-4000:])
    kit.print_row(title, run.wall, sum(os.times()[2:4]) - before, len(run.modules))


def main(hosts: int) -> None:
    with tempfile.TemporaryDirectory(prefix="c") as folder:
        cloud = Cloud(Path(folder), schema_roots()[0], hosts, 10 * hosts)
        kit.print_head(f"{hosts} hosts and {10 * hosts} instances (once)", "seconds", "CPU seconds", "module runs")
        try:
            cloud.register_chassis()
            cloud.variables |= {"ovn_tls": True, "scale_tls": True, "scale_send": True, "scale_converged": [*cloud.hosts, *cloud.centrals]}
            chassis = cloud.inventory()["all"]["children"]["ovn_chassis"]["hosts"]
            cloud.variables["scale_protected"] = ["198.18.0.1", *(own["ovn_encap_ip"] for own in chassis.values())]
            measure(cloud, "site, creating all networks and NICs", "site.yml")
            measure(cloud, "site with nothing to change", "site.yml")
            measure(cloud, "instances for one instance", "instances.yml", "-e", "ovn_only=c1")
            cloud.hosts.append("new")
            cloud.variables["scale_answers"] = {
                "overlay.ovn._certificates": {"new": NEEDS_CERTIFICATE},
                "overlay.ovn.pki_authority": {"new": {"signed": {}}},
            }
            measure(cloud, "site with one new host", "site.yml")
        finally:
            cloud.stop()
    print(f"Largest process: {resource.getrusage(resource.RUSAGE_CHILDREN).ru_maxrss // 1024} MB")


if __name__ == "__main__":
    main(int(sys.argv[1]))
