# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Recreate all interfaces of a pool at boot with one unit and a few processes.

Each NIC has a file of lines in the form NAMESPACE STAGE INPUT, so that a task can change one NIC without knowing the others. For each
stage, the unit passes the input of all its NICs to one program.
"""

from __future__ import annotations

import shlex
from collections.abc import Iterable, Iterator
from typing import Any

from ..containers.records import DOCKER, ContainerNic, boot_file
from ..links.actions import AddNetns, AddPair, SetLink, SetSysctl
from ..links.boot import Unit
from ..links.links import named_netns
from ..links.programs import Run, disable_checksum_offload

IP, SYSCTL = "ip -force -batch -", "sysctl --quiet --ignore --load=-"
# The network managers wait for udev, which the new interfaces keep busy. network.target would form a cycle with the units of single NICs.
AFTER = "systemd-sysctl.service networking.service systemd-networkd.service NetworkManager.service"


def pool_unit(nic: ContainerNic) -> Unit:
    """Return the unit of a NIC's pool. Any service can start a Podman container, but only Docker has to wait for a Docker pool."""
    netns, files = named_netns(nic.netns), boot_file("*")
    inside = shlex.join(netns.prefix)

    def stage(name: str, program: str) -> Run:
        return Run(("sh", "-c", f"grep -hF '{netns} {name} ' {shlex.quote(str(files.parent))}/{files.name} | cut -d' ' -f3- | {program}"))

    # A nested tuple may fail, as the first stage does for the interfaces that exist.
    actions = (
        AddNetns(netns),
        (stage("create", IP),),
        (stage("host-sysctl", SYSCTL),),
        stage("pool-sysctl", f"{inside} {SYSCTL}"),
        stage("pool-shell", f"{inside} sh"),
        stage("host-link", IP),
        stage("pool-link", f"{inside} {IP}"),
    )
    return Unit(
        nic.netns,
        f"Interfaces of the OVN pool {nic.pool}",
        actions,
        after=AFTER,
        before="docker.service snap.docker.dockerd.service" if nic.runtime == DOCKER else "network.target",
    )


def batch_text(nic: ContainerNic, actions: Iterable[Any], userspace: bool) -> str:
    """Return the file for the boot actions of a veth pair, or an empty string if a name has characters that 'ip -batch' cannot quote."""
    lines = [
        *_lines(actions),
        f"pool-sysctl net/ipv6/conf/{nic.parent}/disable_ipv6=1",
        *([f"pool-shell {disable_checksum_offload(nic.parent).command()}"] if userspace else []),
    ]
    if any(set(line) & set('#"\\') or not (line.isascii() and line.isprintable()) for line in lines):
        return ""
    return "\n".join(f"{nic.netns} {line}" for line in lines)


def _lines(actions: Iterable[Any]) -> Iterator[str]:
    for action in actions:
        if isinstance(action, tuple):
            yield from _lines(action)
        elif isinstance(action, SetSysctl):
            yield f"host-sysctl {action.name}={action.value}"
        elif isinstance(action, (AddPair, SetLink)):
            stage = "create" if isinstance(action, AddPair) else "pool-link" if action.netns else "host-link"
            yield f"{stage} link {action.command().partition('ip link ')[2]}"
