# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""What site.yml costs the controller where there are many hosts and instances, beside as many tasks that do nothing.

The databases are real; a module that a host would run is packed and sent, and answered as a host does where there is nothing to do.
So these are the figures of Ansible and of the northbound tasks, not those of the hosts.
"""

from __future__ import annotations

import resource
import sys
import tempfile
import time
from dataclasses import dataclass
from pathlib import Path

from ..support.cloud import Cloud, Run
from ..support.servers import schema_roots
from . import bench_kit as kit

# Hosts and instances, from small to large. The arguments replace the numbers of hosts.
SIZES = [(int(hosts), 10 * int(hosts)) for hosts in sys.argv[1:] or (25, 100)]
NEEDS_CERTIFICATE = {"certificates": {"chassis": {"request": {"pem": "request"}, "differs": True, "usable": False, "reason": "missing"}}}
EMPTY = 5
SHOWN = 25


@dataclass(frozen=True)
class Floor:
    """Seconds: that Ansible takes to start with the inventory, and that a task which does nothing takes for a host, by the clock and of computing."""

    start: float
    wall: float
    cpu: float

    def of(self, run: Run) -> float:
        """How long a playbook of as many empty tasks takes."""
        return self.start + run.turns * self.wall


def floor(cloud: Cloud) -> Floor:
    tasks = [{"ansible.builtin.debug": {"msg": "nothing"}}] * EMPTY
    run = cloud.play([{"hosts": "ovn_chassis", "gather_facts": False, "tasks": tasks}])
    busy = sum(task["wall"] for task in run.tasks)
    return Floor(run.wall - busy, busy / run.turns, run.cpu / run.turns)


def add_host(cloud: Cloud) -> Run:
    """Add a chassis that is no gateway, and that needs a certificate and all roles."""
    cloud.hosts.append("new")
    cloud.variables["scale_answers"] = {"overlay.ovn._certificates": {"new": NEEDS_CERTIFICATE}, "overlay.ovn.pki_authority": {"new": {"signed": {}}}}
    return cloud.play("site.yml")


def measured(report: kit.Report, hosts: int, instances: int) -> Run:
    with tempfile.TemporaryDirectory(prefix="c") as folder:
        cloud = Cloud(Path(folder), schema_roots()[0], hosts, instances)
        try:
            cloud.register_chassis()
            cloud.variables |= {"ovn_tls": True, "scale_tls": True, "scale_send": True, "scale_converged": [*cloud.hosts, *cloud.centrals]}
            chassis = cloud.inventory()["all"]["children"]["ovn_chassis"]["hosts"]
            cloud.variables["scale_protected"] = ["198.18.0.1", *(own["ovn_encap_ip"] for own in chassis.values())]
            whole = [cloud.play("site.yml") for _first_and_again in range(2)]
            short = cloud.play("instances.yml", "-e", "ovn_only=c17")
            added = add_host(cloud)
            least = floor(cloud)
        finally:
            cloud.stop()
    for run in (*whole, short, added):
        if run.status:
            sys.exit(run.text[-4000:])
    report.head(f"{hosts} hosts, {instances} instances, {len(cloud.variables['ovn_networks'])} networks", "wall s", "CPU s", "turns", "modules", "MB sent")
    for name, run in zip(("site.yml, creating the networks", "site.yml, unchanged", "instances.yml for one", "site.yml, one new host"), (*whole, short, added)):
        report.line(name, run.wall, run.cpu, run.turns, len(run.modules), sum(each["sent"] for each in run.modules) / 1e6)
        report.line("  as many empty tasks", least.of(run), run.turns * least.cpu, run.turns, 0)
    report.line("again, for each host", whole[1].wall / hosts, whole[1].cpu / hosts, "", f"{len(whole[1].modules) / hosts:.1f}")
    _tasks(report, "the unchanged run", whole[1])
    _tasks(report, "adding a host", added)
    if (hosts, instances) == SIZES[-1]:
        report.target("site.yml unchanged, with TLS", whole[1].wall, 46, "s")
        report.target("site.yml unchanged", whole[1].turns, 350, "task executions")
        report.line("largest process, MB", resource.getrusage(resource.RUSAGE_CHILDREN).ru_maxrss / 1024, "", "", "")
        report.target("instances.yml, beyond as many empty tasks", short.wall - least.of(short), 5, "s")
    return whole[1]


def _tasks(report: kit.Report, title: str, run: Run) -> None:
    report.head(f"The longest tasks of {title}", "wall s", "CPU s", "hosts", "modules")
    for task in sorted(run.tasks, key=lambda task: -task["cpu"])[:SHOWN]:
        modules = sum(each["within"] == task["task"] for each in run.modules)
        report.line(task["task"].removeprefix("overlay.ovn.")[:44], task["wall"], task["cpu"], task["hosts"], modules)


def main() -> None:
    started = time.monotonic()
    report = kit.Report()
    runs = [measured(report, *size) for size in SIZES]
    ratio = (runs[-1].cpu / sum(SIZES[-1])) / (runs[0].cpu / sum(SIZES[0]))
    report.target("CPU for each host and instance, from end to end", ratio, 1.3)
    report.end()
    print(f"  in {time.monotonic() - started:.0f} s")


if __name__ == "__main__":
    main()
