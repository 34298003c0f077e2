# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Host interfaces that become Open vSwitch ports. Open vSwitch uses them exclusively, but does not bring them up."""

from __future__ import annotations

from collections.abc import Iterable

from ...errors import Fault
from ..links.actions import Step
from ..links.links import OVS_LINK, Link, Links
from ..links.steps import link_steps


def interface_faults(links: Links, path: str, link: Link) -> list[Fault]:
    """Return an error if the interface has an address, belongs to a bridge or bond, or is shared."""
    addresses, master, sharing = links.global_addresses(link), links.at(link.master), links.sharing(link)
    if addresses:
        return [
            Fault(
                path,
                (
                    f"{link.name} has the address {', '.join(addresses)}, which would stop working when the interface is added to a bridge. "
                    "Move the address to the bridge first."
                ),
            )
        ]
    if master and master.kind != OVS_LINK:
        return [Fault(path, f"{link.name} is already a member of {master.name}. Remove it from {master.name} first.")]
    return [Fault(path, f"{link.name} {shared(sharing)} Delete the interfaces that share it first.")] if sharing else []


def shared(sharing: list[Link]) -> str:
    """Return the part of an error message that lists the interfaces (macvlan and similar) that share an interface."""
    return f"is shared with {', '.join(f'{each.name} ({each.kind})' for each in sharing)}, but Open vSwitch needs exclusive use of it."


def up_steps(names: Iterable[str]) -> list[Step]:
    """Return the steps that bring the interfaces up, skipping those that do not exist yet."""
    with Links() as links:
        found = [links.get(name) for name in names]
    return [step for link in found if link for step in link_steps(link, None)]
