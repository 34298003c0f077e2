# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Compare the CPU time of the validate playbook with that of an empty playbook, and measure its growth with the number of instances."""

from __future__ import annotations

import os
import statistics
import subprocess
import tempfile
from pathlib import Path

import yaml

EXAMPLE = Path(__file__).parents[2] / "playbooks/inventory.example"
SIZES = (1000, 10000)
PER_HOST = 100


def cpu_seconds(inventory: Path, playbook: Path | str, runs: int) -> float:
    """Return the median of several runs."""
    seconds = []
    for _run in range(runs):
        before = sum(os.times()[2:4])
        subprocess.run(["ansible-playbook", "-i", inventory, playbook], input=b"", capture_output=True, check=True)
        seconds.append(sum(os.times()[2:4]) - before)
    return statistics.median(seconds)


def inventory_of(instances: int) -> str:
    """Return an inventory whose hosts and networks grow with its instances."""
    count = instances // PER_HOST
    return yaml.safe_dump(
        {
            "ovn_central": {"hosts": {"h0": None}},
            "ovn_chassis": {"hosts": {f"h{n}": {"ansible_host": f"198.18.0.{n + 1}"} for n in range(count)}},
            "all": {
                "vars": {
                    "ovn_networks": [{"name": f"n{n}", "ipv4_address": f"10.1.{n}.1/24"} for n in range(count)],
                    "ovn_instances": [
                        {"name": f"c{n}", "host": f"h{n % count}", "nics": [{"network": f"n{n // PER_HOST}", "netns": f"c{n}"}]}
                        for n in range(instances)
                    ],
                }
            },
        }
    )


def main() -> None:
    with tempfile.TemporaryDirectory() as directory:
        empty, inventory = Path(directory, "empty.yml"), Path(directory, "inventory.yml")
        empty.write_text("- {hosts: all, gather_facts: false, tasks: []}\n")
        floor, example = (cpu_seconds(EXAMPLE, playbook, 5) for playbook in (empty, "overlay.ovn.validate"))
        print(f"validating the example: {example:.2f} s of CPU, {example / floor:.1f} times an empty playbook; the target is 3")
        for size in SIZES:
            inventory.write_text(inventory_of(size))
            seconds = cpu_seconds(inventory, "overlay.ovn.validate", 1)
            print(f"validating {size} instances: {seconds:.1f} s of CPU, {1000 * (seconds - example) / size:.2f} ms more per instance")


if __name__ == "__main__":
    main()
