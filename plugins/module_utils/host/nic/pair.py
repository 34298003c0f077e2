# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""A NIC of a container: a pair of links, one end on the host, the other in the instance's namespace under its final name."""

from __future__ import annotations

from ...errors import Fault, sure
from ..links.actions import AddNetns, AddPair, DeleteNetns, Netns, SetLink, Step
from ..links.links import Link
from .links import LinkType, NicContext, brought_up, made_host_end, repaired_host_end, taken
from .spec import Nic
from .state import State


def _differs(nic: Nic, state: State) -> list[str]:
    """Only a pair that leads into the instance's namespace can become the wanted one."""
    return [] if state.peer else ["netns"] if sure(state.host).is_pair else ["type"]


def pair_steps(context: NicContext) -> list[Step] | Fault:
    """What makes the pair, or repairs what is there of it."""
    nic, state = context.nic, context.state
    if state.host and not state.ours:
        return taken(context)
    netns = sure(state.namespace).netns
    if state.guest and state.guest != state.peer:
        return nic.fault("guest_name", _guest_taken(nic, netns, state.guest_of))
    return repaired_host_end(context) + _repaired_guest_end(nic, netns, state.peer) if state.peer else _made(context, netns)


def _at_boot(context: NicContext) -> tuple:
    """An instance that brings its namespace along is not there before it starts."""
    nic = context.nic
    if not nic.persistent:
        return ()
    netns = sure(context.state.namespace).netns
    pair = AddPair(nic.name, None, netns, nic.guest_name, nic.mtu, nic.hwaddr, context.queue_length)
    return (*_empty(netns), (pair, SetLink(nic.name, alias=context.mark)), *brought_up(context), SetLink(nic.guest_name, netns, up=True))


def _empty(netns: Netns) -> tuple:
    """A new namespace. Who joins it finds it in use, and leaves its loopback as it is."""
    return AddNetns(netns), SetLink("lo", netns, up=True)


PAIR = LinkType(_differs, pair_steps, _at_boot)


def _guest_taken(nic: Nic, netns: Netns, other: str | None) -> str:
    if other is None:
        return f"the namespace {netns} already has an interface {nic.guest_name}. Delete that interface, or choose another guest_name."
    return (
        f"{nic.guest_name} in the namespace {netns} is already used by the NIC {other}. "
        "If that NIC is obsolete, for example after renaming an instance, list it with state: absent (the old entry in ovn_instances). "
        "To keep both NICs, choose another guest_name."
    )


def _made(context: NicContext, netns: Netns) -> list[Step]:
    nic = context.nic
    pair = AddPair(nic.name, context.mtu, netns, nic.guest_name, nic.mtu, nic.hwaddr, context.queue_length)
    where = f"{nic.guest_name} in {netns}"
    namespace = [Step(f"network namespace {netns}", {}, {"up": True}, _empty(netns), (DeleteNetns(netns),))] if sure(context.state.namespace).coming else []
    guest = {"up": True, **({"mtu": nic.mtu} if nic.mtu else {}), **({"address": nic.hwaddr} if nic.hwaddr else {})}
    return [
        *namespace,
        *made_host_end(context, pair, {"peer": where}),
        Step(f"link {where}", {}, guest, (SetLink(nic.guest_name, netns, up=True),), (SetLink(nic.guest_name, netns, up=False),)),
    ]


def _repaired_guest_end(nic: Nic, netns: Netns, peer: Link) -> list[Step]:
    wanted: dict = {}
    actions: tuple = ()
    undo: tuple = ()
    if peer.name != nic.guest_name:
        # Before Linux 6.2 only a link that is down can be renamed.
        actions += (SetLink(peer.name, netns, up=False), SetLink(peer.name, netns, new_name=nic.guest_name))
        undo += (SetLink(nic.guest_name, netns, up=False), SetLink(nic.guest_name, netns, new_name=peer.name))
        wanted["name"] = nic.guest_name
    settings: dict = {"address": nic.hwaddr, "mtu": nic.mtu}
    settings = {key: value for key, value in settings.items() if value is not None and value != getattr(peer, key)}
    if not peer.up:
        wanted["up"] = True
    if settings or actions or not peer.up:
        actions += (SetLink(nic.guest_name, netns, up=True, **settings),)
        undo = (*undo, SetLink(peer.name, netns, up=peer.up, **{key: getattr(peer, key) for key in settings}))
    wanted.update(settings)
    before = {key: getattr(peer, key) for key in wanted}
    return [Step(f"link {nic.guest_name} in {netns}", before, wanted, actions, undo)] if actions else []
