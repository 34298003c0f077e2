# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Persistent network namespaces. They outlive their instances, so one counts as in use only while it contains a process or serves a container."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator
from contextlib import suppress
from pathlib import Path

from ...containers.interfaces import is_in_use
from ...containers.records import RUNTIMES, read_nics
from ..links.actions import Netns
from ..links.boot import has_unit
from ..links.links import Link, Links, named_netns
from .spec import unit_name

NAMED = Path("/run/netns")


def joined_links(links: Links, known: Iterable[Link], wanted: Collection[str]) -> frozenset[str]:
    """Return the veth interfaces that lead into persistent namespaces in use, except `wanted`. Only persistent veths have a boot unit."""
    lasting = [link for link in known if link.is_pair and link.name not in wanted and has_unit(unit_name(link.name))]
    if not lasting:
        return frozenset()
    used = set(_identities(Path("/proc").glob("[0-9]*/ns/net")))
    spaces = {links.space_of(named_netns(path.name)) for path in NAMED.iterdir() if used.intersection(_identities([path]))}
    peers = {link.peer_space for link in lasting}
    held = {links.space_of(named_netns(nic.netns)): nic for runtime in RUNTIMES for nic in read_nics(runtime) if (NAMED / nic.netns).exists()}
    spaces |= {space for space, nic in held.items() if space in peers and is_in_use(nic)}
    return frozenset(link.name for link in lasting if link.peer_space in spaces - {None})


def has_processes(netns: Netns) -> bool:
    """Return whether a process runs in a namespace."""
    return Path(netns.path).stat().st_ino in _identities(Path("/proc").glob("[0-9]*/ns/net"))


def _identities(paths: Iterable[Path]) -> Iterator[int]:
    for path in paths:
        with suppress(OSError):  # the process has exited
            yield path.stat().st_ino
