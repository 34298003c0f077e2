# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Links of NICs that are in the way of others in the same task, because they go or get other names: they step aside first, under names
that nobody wants, and can step back when a later step is refused. Pure."""

from __future__ import annotations

from dataclasses import replace

from ...errors import sure
from ..links.actions import Netns, SetLink, Step
from ..links.links import Link
from ..links.names import aside_name, nic_link, read_nic_alias
from .spec import Nic
from .state import Namespace, State

Nics = list[tuple[Nic, State]]
# Steps, each with the NIC that it is done for.
Steps = list[tuple[Nic, Step]]


def step_aside(nics: Nics) -> tuple[Nics, Steps]:
    """The NICs with their links under the names that these have then, and the steps to it."""
    nics, steps = _hosts(nics)
    nics, more = _guests(nics)
    return nics, steps + more


def _hosts(nics: Nics) -> tuple[Nics, Steps]:
    """Links on the host that go, and whose names are wanted for links that are made."""
    coming = [(nic, state) for nic, state in nics if nic.has_port]
    wanted = {name for nic, state in coming if state.host in (None, *state.leaving) for name in (nic.name, nic_link(nic.iface_id))}
    wanted |= {nic.name for nic, _state in coming}
    moved = {link.index: _moved(link) for _nic, state in nics for link in state.leaving if link.name in wanted}
    steps = [(nic, _host_step(nic, link)) for nic, state in nics for link in state.leaving if link.index in moved]
    return [(nic, _without(state, moved)) for nic, state in nics], steps


def _without(state: State, moved: dict[int, Link]) -> State:
    """A NIC whose links step aside: for what is made, those that go are there no longer."""
    gone = {*moved, *(link.index for link in state.leaving)}
    host = None if state.host and state.host.index in gone else state.host
    return replace(state, host=host, peer=state.peer if host else None, leaving=tuple(moved.get(link.index, link) for link in state.leaving))


def _guests(nics: Nics) -> tuple[Nics, Steps]:
    """Ends in instances whose names are wanted for another NIC there: those of pairs that go, and of pairs that get other names."""
    steps: Steps = []
    namespaces = {state.namespace.number: state.namespace for _nic, state in nics if state.namespace and state.namespace.number is not None}
    going = {(link.peer_space, link.peer) for _nic, state in nics for link in state.leaving if link.is_pair}
    moving = {(sure(state.namespace).number, state.peer.index) for nic, state in nics if state.peer and state.peer.name != nic.guest_name}
    for number, namespace in namespaces.items():
        inside = [nic for nic, state in nics if state.namespace is namespace]
        wanted = {nic.guest_name for nic in inside}
        ends = [link for link in namespace.links if link.name in wanted and (number, link.index) in going | moving]
        steps += [(inside[0], _step(link, namespace.netns)) for link in ends]
        nics = [(nic, _beside(state, namespace, {link.index: _moved(link) for link in ends})) for nic, state in nics]
    return nics, steps


def _beside(state: State, namespace: Namespace, moved: dict[int, Link]) -> State:
    if state.namespace is not namespace:
        return state
    free = state.guest is not None and state.guest.index in moved
    peer = state.peer and moved.get(state.peer.index, state.peer)
    return replace(state, peer=peer, guest=None if free else state.guest, guest_of=None if free else state.guest_of)


def _moved(link: Link) -> Link:
    return replace(link, name=aside_name(link.index), up=False)


def _host_step(nic: Nic, link: Link) -> Step:
    """Mark an unmarked link before renaming it. Otherwise, no later task would recognize it if this one is interrupted."""
    step = _step(link, None)
    if read_nic_alias(link.alias):
        return step
    actions = (SetLink(link.name, alias=nic.alias), *step.actions)
    undo = (*step.undo, SetLink(link.name, alias=link.alias or ""))
    return Step(step.label, {**step.before, "alias": link.alias}, {**step.after, "alias": nic.alias}, actions, undo)


def _step(link: Link, netns: Netns | None) -> Step:
    """Before Linux 6.2 only a link that is down can be renamed."""
    aside = aside_name(link.index)
    where = f" in {netns}" if netns else ""
    undo = (SetLink(aside, netns, new_name=link.name), SetLink(link.name, netns, up=link.up))
    actions = (SetLink(link.name, netns, up=False), SetLink(link.name, netns, new_name=aside))
    return Step(f"link {link.name}{where}", {"name": link.name, "up": link.up}, {"name": aside, "up": False}, actions, undo)
