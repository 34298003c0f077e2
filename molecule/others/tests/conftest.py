# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The hosts of this scenario, and runs of the playbooks on them."""

from __future__ import annotations

from pathlib import Path

from lab import Instance, Run, host, playbook

C1, C4 = Instance("c1", "host1", "net1", "c1"), Instance("c4", "host4", "net1", "c4")


def play(name: str, *options: str) -> Run:
    return playbook(name, "--inventory", str(Path(__file__).parents[1] / "inventory"), *options)


def daemons(name: str) -> set[str]:
    """Each of OVN's, with its user."""
    listed = host(name).check_output("ps -e -o user:20=,args=").splitlines()
    return {
        f"{line.split()[0]} {daemon}"
        for line in listed
        for daemon in ("ovnnb_db.db", "ovnsb_db.db", "ovn-northd", "ovn-controller")
        if daemon in line
    }
