# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""An uplink over a network card, a bond or a VLAN interface, which OVN is given whole."""

from __future__ import annotations

from ...errors import sure
from ..links.actions import AddVlan, DeleteLink, SetGvrp, SetLink, SetSysctl, Step
from ..links.boot import Unit
from ..links.links import Link, Links
from ..links.steps import QUIET, link_steps, quiet_steps
from .parent import UplinkParent
from .record import record_of
from .rows import CurrentWiring, WiringPlan
from .spec import Uplink


def physical_wire(links: Links, uplink: Uplink, parent: UplinkParent, wiring: CurrentWiring) -> WiringPlan:
    link = parent.link
    if wiring.is_others(uplink, parent.name):
        return WiringPlan(uplink.own_bridge, parent.name)
    ours = link is None or link.alias == uplink.alias
    record = None if ours else record_of(links, wiring.records, uplink.name, sure(link))
    steps = [*_make_vlan(uplink, parent)] if link is None else [*_repair_vlan(uplink, link), *quiet_steps(link)]
    steps += link_steps(parent.below, None) if parent.below else []
    steps += link_steps(link, uplink.mtu) if link else [_start_vlan(uplink, parent)]
    at_boot = _at_boot(uplink, parent, made=ours)
    return WiringPlan(uplink.own_bridge, parent.name, record, frozenset([parent.name]), steps, anew=link is None, at_boot=at_boot)


def _at_boot(uplink: Uplink, parent: UplinkParent, *, made: bool) -> Unit:
    """The same from nothing. A VLAN interface that somebody else makes by then stays unmarked."""
    first = [_vlan(uplink, parent)] if made else []
    below = [SetLink(parent.below.name, up=True)] if parent.below else []
    actions = (*first, *_quiet(parent), *below, SetLink(parent.name, up=True, mtu=uplink.mtu))
    return uplink.at_boot(actions, needs=sure(parent.below).name if made else parent.name)


def _quiet(parent: UplinkParent) -> tuple:
    return tuple(SetSysctl("ipv6", parent.name, key, value) for key, value in QUIET.items())


def _vlan(uplink: Uplink, parent: UplinkParent) -> tuple:
    add = AddVlan(parent.name, sure(parent.below).name, uplink.vlan or sure(sure(parent.link).vlan), uplink.gvrp)
    return add, SetLink(parent.name, alias=uplink.alias)


def _make_vlan(uplink: Uplink, parent: UplinkParent) -> list[Step]:
    """First of all steps: a kernel without VLANs refuses it, and then nothing shall be changed."""
    after = {"parent": sure(parent.below).name, "vlan": uplink.vlan, "gvrp": uplink.gvrp, "alias": uplink.alias}
    after.update({f"ipv6.{key}": value for key, value in QUIET.items()})
    return [Step(f"link {parent.name}", {}, after, (*_vlan(uplink, parent), *_quiet(parent)), (DeleteLink(parent.name),))]


def _start_vlan(uplink: Uplink, parent: UplinkParent) -> Step:
    """After the card below it, or the kernel refuses."""
    wanted: dict = {"up": True, **({"mtu": uplink.mtu} if uplink.mtu else {})}
    before = {"up": False, **({"mtu": sure(parent.below).mtu} if uplink.mtu else {})}
    return Step(f"link {parent.name}", before, wanted, (SetLink(parent.name, **wanted),), (SetLink(parent.name, up=False),))


def _repair_vlan(uplink: Uplink, link: Link) -> list[Step]:
    """Only one that we made is ours to change."""
    if link.kind != "vlan" or link.alias != uplink.alias or link.gvrp == uplink.gvrp:
        return []
    now, wanted = ({"gvrp": value} for value in (link.gvrp, uplink.gvrp))
    return [Step(f"link {link.name}", now, wanted, (SetGvrp(link.name, uplink.gvrp),), (SetGvrp(link.name, link.gvrp),))]
