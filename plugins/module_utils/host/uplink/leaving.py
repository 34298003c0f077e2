# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""When an uplink leaves a link or the host: who still uses it, and what becomes of the links that it had."""

from __future__ import annotations

import time

from ...errors import Fault, InvalidInput
from ...ovsdb.session import Session
from ..links.actions import Step
from ..links.links import Link, Links
from ..links.names import uplink_pair
from ..links.steps import delete_step
from ..ovs.bridges import LOCALNET, ports_of
from .record import find_link, restore_steps
from .rows import CurrentWiring, is_mapped, read_wiring
from .spec import Uplink
from .startup_delay import end_startup_delay

# The polling interval, in seconds, while ovn-controller removes its patch ports.
LOOK = 0.2


def leaving_steps(
    links: Links, uplink: Uplink, wiring: CurrentWiring, staying: frozenset[str] = frozenset(), below: str | None = None
) -> list[Step]:
    """Links that were made for the uplink go, those that were given to it become what they were. C(below) is the card under
    a VLAN that stays."""
    made = [link for link in links.with_alias(uplink.alias) + _unmarked_pair(links, uplink) if link.name not in staying]
    steps = [delete_step(link) for link in made]
    gone = {link.name for link in made}
    for record in wiring.own_records(uplink):
        link = find_link(links, record)
        if link and link.name not in gone | staying:
            # What has an address by now is somebody's way to the host.
            busy = link.name == below or any(above.name not in gone for above in links.vlans_over(link)) or bool(links.global_addresses(link))
            steps += restore_steps(link, record, busy)
    return steps


def _unmarked_pair(links: Links, uplink: Uplink) -> list[Link]:
    """The kernel takes no alias for a link that is being made, so a task that was killed may have left the pair with its names alone."""
    inner, outer = (links.get(name) for name in uplink_pair(uplink.name))
    if inner and outer and inner.is_pair and inner.peer == outer.index and not (inner.alias or outer.alias):
        return [inner, outer]
    return []


def require_unused(session: Session, uplink: Uplink, patience: float) -> None:
    """Raises InvalidInput when networks still reach the uplink on this host. ovn-controller gets C(patience) seconds to let go of
    networks that have just been removed."""
    deadline = time.monotonic() + patience
    delay_ended = False
    while users := _users(session, uplink):
        if time.monotonic() >= deadline:
            raise InvalidInput([Fault("name", (
                f"the uplink {uplink.name} is in use on this host: ovn-controller has bound {', '.join(users)} to its bridge. "
                "Delete the networks that use the uplink, or move them to another uplink. "
                "To delete the uplink anyway (for example, when ovn-controller is stopped), set force: true."
            ))])
        # Not at once: an ovn-controller that has only just started needs the time to read the southbound database.
        if not delay_ended and time.monotonic() >= deadline - patience / 3:
            end_startup_delay(session.current_endpoint())
            delay_ended = True
        time.sleep(LOOK)


def _users(session: Session, uplink: Uplink) -> list[str]:
    """The localnet ports that are bound to the uplink's bridge. Nobody can tell here whose they are when a bridge of others carries
    another physical network too: then they are taken for that one's."""
    wiring = read_wiring(session, uplink)
    places = set(wiring.bridges)
    if wiring.mapped and is_mapped(uplink, wiring) and wiring.mapped not in wiring.mapped_too:
        places.add(wiring.mapped)
    return sorted({marks[LOCALNET] for name in places for marks in ports_of(session, name).values() if LOCALNET in marks})
