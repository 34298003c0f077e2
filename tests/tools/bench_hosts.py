# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Time the playbooks on the demo's site with more chassis. Each size gets a new lab, and each host two instances."""

from __future__ import annotations

import argparse
import json
import statistics
import subprocess
import sys
import tempfile
import time
from pathlib import Path
from typing import Any

from lab import INVENTORY, PROJECT, underlay, variables

RUNS = 3
LIMITED = "one ACL edit, --tags networks --limit host1"
TARGET = 1.5


class Lab:
    """The hosts of one size. The first three have the databases, and the first two are gateways."""

    def __init__(self, size: int, folder: Path) -> None:
        self.names = [f"host{number}" for number in range(1, size + 1)]
        self.file = folder / "hosts.json"
        self.edits = 0
        hosts = {name: {"ansible_host": underlay(name), "ovn_encap_ip": underlay(name), "lab_image": "full"} for name in self.names}
        groups = {"ovn_central": {"hosts": dict.fromkeys(self.names[:3])}, "ovn_chassis": {"hosts": hosts}}
        self.file.write_text(json.dumps(groups), encoding="utf-8")

    def resources(self) -> dict[str, Any]:
        first, second = variables()["ovn_networks"]
        rules = [{"action": "allow", "protocol": "tcp", "destination_port": str(80 + self.edits)}, {"action": "allow", "protocol": "icmp4"}]
        return {
            "ovn_network_acls": [{"name": "web", "ingress": rules}],
            "ovn_networks": [first, {**second, "security_acls": ["web"], "security_acls_default_egress_action": "allow"}],
            "ovn_instances": [
                {"name": f"{prefix}{number}", "host": name, "nics": [{"network": network, "netns": f"{prefix}{number}"}]}
                for number, name in enumerate(self.names, 1)
                for prefix, network in (("c", "net1"), ("d", "net2"))
            ],
        }

    def run(self, *command: str | Path) -> float:
        """Run an Ansible command, and return its seconds."""
        resources = self.file.with_name("resources.json")
        resources.write_text(json.dumps(self.resources()), encoding="utf-8")
        started = time.monotonic()
        done = subprocess.run(
            [*command, "-i", INVENTORY, "-i", self.file, "-e", f"@{resources}"],
            stdin=subprocess.DEVNULL,
            capture_output=True,
            text=True,
            check=False,
        )
        if done.returncode:
            sys.exit(done.stdout[-4000:] + done.stderr)
        return time.monotonic() - started

    def play(self, name: str, *options: str) -> float:
        return self.run("ansible-playbook", PROJECT / f"{name}.yml", *options)

    def edit(self, *options: str) -> float:
        self.edits += 1
        return self.play("playbooks/site", "--tags", "networks", *options)


def measure(lab: Lab) -> dict[str, float]:
    try:
        lab.play("molecule/lab/create")
        lab.play("molecule/lab/prepare")
        return {
            "ansible -m ping": lab.run("ansible", "ovn_chassis", "-m", "ping"),
            "first site": lab.play("playbooks/site"),
            "unchanged site": lab.play("playbooks/site"),
            "status": lab.play("playbooks/status"),
            "instances, one unchanged instance": lab.play("playbooks/instances", "-e", "ovn_only=c2"),
            "one ACL edit, --tags networks": lab.edit(),
            LIMITED: statistics.median(lab.edit("--limit", "host1") for _number in range(RUNS)),
        }
    finally:
        lab.play("molecule/lab/destroy")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("sizes", type=int, nargs="*", default=[3, 30], help="the numbers of hosts, from 3 to 99")
    sizes = parser.parse_args().sizes
    if not all(3 <= size <= 99 for size in sizes):
        parser.error("each number of hosts must be from 3 to 99")
    limited = []
    for size in sizes:
        with tempfile.TemporaryDirectory() as folder:
            results = measure(Lab(size, Path(folder)))
        print(f"{size} hosts", *(f"  {title:46} {seconds:6.1f} s" for title, seconds in results.items()), sep="\n")
        limited.append(results[LIMITED])
    ratio = limited[-1] / limited[0]
    print(f"{LIMITED}: {ratio:.2f} times as long on {sizes[-1]} hosts, target {TARGET}: {'met' if ratio <= TARGET else 'missed'}")


if __name__ == "__main__":
    main()
