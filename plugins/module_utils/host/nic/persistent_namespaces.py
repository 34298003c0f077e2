# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Persistent network namespaces. They outlive their instances, so one counts as in use only while it contains a process or serves a container."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator
from contextlib import suppress
from pathlib import Path

from ..containers.interfaces import read_parents
from ..containers.records import RUNTIMES, boot_file, read_nics
from ..links.actions import Netns
from ..links.boot import has_unit
from ..links.links import Link, Links, named_netns
from .spec import unit_name

NAMED = Path("/run/netns")


def joined_links(links: Links, known: Iterable[Link], wanted: Collection[str]) -> frozenset[str]:
    """Return the veth interfaces that lead into persistent namespaces in use, except `wanted`. Only persistent veths are recreated at boot."""
    persistent = [
        link
        for link in known
        if link.is_pair and link.name not in wanted and (has_unit(unit_name(link.name)) or boot_file(link.name).exists())
    ]
    if not persistent:
        return frozenset()
    used = set(_identities(Path("/proc").glob("[0-9]*/ns/net")))
    spaces = {links.space_of(named_netns(path.name)) for path in NAMED.iterdir() if used.intersection(_identities([path]))}
    peers = {link.peer_space for link in persistent}
    nics = [nic for runtime in RUNTIMES for nic in read_nics(runtime)]
    held = {name: links.space_of(named_netns(name)) for name in {nic.netns for nic in nics} if (NAMED / name).exists()}
    parents = read_parents([nic for nic in nics if nic.netns in held and held[nic.netns] in peers])
    lent = {(held[nic.netns], parent["ifindex"]) for nic, parent in parents if parent.get("promiscuity")}
    return frozenset(link.name for link in persistent if link.peer_space in spaces - {None} or (link.peer_space, link.peer) in lent)


def has_processes(netns: Netns) -> bool:
    """Return whether a process runs in a namespace."""
    return Path(netns.path).stat().st_ino in _identities(Path("/proc").glob("[0-9]*/ns/net"))


def _identities(paths: Iterable[Path]) -> Iterator[int]:
    for path in paths:
        with suppress(OSError):  # the process has exited
            yield path.stat().st_ino
