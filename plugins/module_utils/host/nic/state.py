# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""What is there of NICs: their links, read once for the host and once for each namespace, and their ports."""

from __future__ import annotations

import os
from contextlib import suppress
from dataclasses import dataclass, field, replace

from ...errors import Fault, InvalidInput, sure
from ...ovsdb.session import Session
from ..links.actions import Netns
from ..links.links import OVS_LINK, HostError, Link, Links, named_netns, read_sysctl
from ..links.names import NIC_LINK, nic_link, nic_traces, read_nic_alias
from .instances import Instances
from .persistent_namespaces import joined_links
from .representors import find_representor
from .rows import Attached, read_attached
from .spec import LINK, REPRESENTOR, VETH, Nic

# The host's end only carries frames to the bridge; the host itself shall not speak there.
# With the userspace datapath, the host's IP stack receives the frames too. It must not answer ARP or accept packets for its addresses.
QUIET = {("ipv6", "disable_ipv6"): "1", ("ipv4", "forwarding"): "0", ("ipv4", "arp_ignore"): "8", ("ipv4", "rp_filter"): "1"}


@dataclass(frozen=True)
class Namespace:
    """A network namespace of instances: its links, and the number under which the host's links know it. C(coming) is whether it is still
    to be made."""

    netns: Netns
    number: int | None
    links: tuple[Link, ...]
    coming: bool = False

    def named(self, name: str) -> Link | None:
        return next((link for link in self.links if link.name == name), None)

    def at(self, index: int | None) -> Link | None:
        return next((link for link in self.links if link.index == index), None)


@dataclass(frozen=True)
class State:
    """What is there of one NIC. C(peer) is the other end of its pair, C(guest) the link in the namespace that has the wanted
    name, C(guest_of) the iface-id of the other NIC that it is, C(stale) links of earlier lives of this NIC under other names,
    C(addresses) what the host would lose, C(bridge) the Linux bridge that somebody put the host's end into. C(leaving)
    are links that go when all else is done."""

    host: Link | None = None
    ours: bool = False
    stale: tuple[Link, ...] = ()
    sysctls: dict = field(default_factory=dict)
    namespace: Namespace | None = None
    peer: Link | None = None
    guest: Link | None = None
    guest_of: str | None = None
    addresses: tuple[str, ...] = ()
    bridge: str | None = None
    leaving: tuple[Link, ...] = ()


@dataclass(frozen=True)
class View:
    """A host as NICs see it."""

    bridge: Link | None
    attached: Attached
    links: tuple[Link, ...]
    nics: tuple[tuple[Nic, State], ...]
    # The names of links into namespaces that last, and that somebody is in.
    joined: frozenset[str] = frozenset()

    @property
    def names_of_ours(self) -> frozenset[str]:
        """The names of the links that were made for these NICs."""
        states = [state for _nic, state in self.nics]
        hosts = [state.host for state in states if state.host and state.ours]
        return frozenset(link.name for link in (*hosts, *(link for state in states for link in state.stale)))


def read_view(session: Session, links: Links, bridge: str, nics: list[Nic]) -> View:
    """Read the host. Raises InvalidInput with each NIC that asks for what is not there."""
    nics = _located(nics)
    namespaces = _rooms(links, nics)
    attached = read_attached(session)
    known, addresses = links.all(), links.all_global_addresses()
    names, numbers = {link.name: link for link in known}, {link.index: link for link in known}
    marked: dict[str, list[Link]] = {}
    for link in known:
        mark = read_nic_alias(link.alias)
        if mark and (link.is_pair or link.is_tap):
            marked.setdefault(mark[1], []).append(link)
    ends = {(link.peer_space, link.peer): word for word, links_of in marked.items() for link in links_of if link.is_pair}
    states = []
    for nic in nics:
        stale = _stale(nic, [*marked.get(nic.word, []), *filter(None, [names.get(nic_link(nic.iface_id))])])
        state = _state(nic, names.get(nic.name), stale, namespaces.get(nic.path), attached)
        if state.guest:
            state = replace(state, guest_of=ends.get((sure(state.namespace).number, state.guest.index)))
        master = numbers.get(state.host.master) if state.host and state.host.master else None
        if master and master.kind != OVS_LINK:
            state = replace(state, bridge=master.name)
        if state.host and nic.present:
            state = replace(state, addresses=tuple(addresses.get(state.host.index, ())))
        states.append((nic, state))
    return View(names.get(bridge), attached, tuple(known), tuple(states), joined_links(links, known, {nic.name for nic in nics}))


def _state(nic: Nic, host: Link | None, stale: tuple[Link, ...], namespace: Namespace | None, attached: Attached) -> State:
    peer = None
    if host and namespace and host.is_pair and host.peer_space is not None and host.peer_space == namespace.number:
        peer = namespace.at(host.peer)
    return State(
        host=host,
        ours=host is not None and _is_ours(nic, host, attached),
        stale=stale,
        # What an instance brings along is as its tool makes it, each time.
        sysctls={each: read_sysctl(each[0], nic.name, each[1]) for each in QUIET} if host and nic.present and nic.type != LINK else {},
        namespace=namespace,
        peer=peer,
        guest=namespace.named(nic.guest_name) if namespace else None,
    )


def _is_ours(nic: Nic, host: Link, attached: Attached) -> bool:
    """Whether a link with the wanted name was made for this NIC: by its mark, or because the name says so. One that is to stay may be known
    by its port's iface-id alone; of one that goes the instance may have brought it along."""
    if nic.type in (REPRESENTOR, LINK):
        return False
    made = (read_nic_alias(host.alias) or ("", None))[1] == nic.word or nic.name == nic_link(nic.iface_id)
    attached_as = nic.present and nic.name in attached.interfaces.get(nic.iface_id, {})
    return (host.is_pair or host.is_tap) and (made or attached_as)


def _stale(nic: Nic, links: list[Link]) -> tuple[Link, ...]:
    """Links of earlier lives: by their mark, or by the name that only this NIC can have and that each has when it is made."""
    found = {link.index: link for link in links if link.name != nic.name and (link.is_pair or link.is_tap)}
    return tuple(found.values())


def is_there(nic: Nic, state: State) -> bool:
    """Whether there is or will be something to attach: a link that is not ours comes when its instance starts."""
    return nic.has_port and (nic.type != LINK or state.host is not None)


def absence_warnings(view: View) -> list[str]:
    """Links that are not there: their instances do not run, or they have other names."""
    return [f"Interface {nic.name} of NIC {nic.iface_id} does not exist on this host. It will be attached when its instance starts."
            for nic, state in view.nics if nic.has_port and nic.warn_if_missing and not is_there(nic, state)]


def traces_of_others(view: View) -> list[str]:
    """What tells of NICs that are not named and are here all the same, see nic_traces()."""
    found = {*view.attached.interfaces, *(iface_id for _owner, iface_id in view.attached.made.values())}
    for link in view.links:
        if link.is_pair or link.is_tap:
            mark = read_nic_alias(link.alias)
            found |= {mark[1]} if mark else {link.name} if NIC_LINK.fullmatch(link.name) else set()
    return sorted(found.difference(*(nic_traces(nic.iface_id) for nic, _state in view.nics)))


def traces_in_use(view: View) -> list[str]:
    """Those of them whose instance runs: a virtual machine has the TAP open, somebody is in the namespace that lasts, or the link is there
    that the instance brought along."""
    taps = [link for link in view.links if link.is_tap and link.is_open]
    found = {mark[1] if (mark := read_nic_alias(link.alias)) else link.name for link in taps}
    found |= {mark[1] for link in view.links if link.name in view.joined and (mark := read_nic_alias(link.alias))}
    brought = {link.name for link in view.links if (link.is_pair or link.is_tap) and not read_nic_alias(link.alias)}
    found |= {iface_id for name, (_owner, iface_id) in view.attached.made.items() if name in brought - {nic_link(iface_id)}}
    return sorted(found.intersection(traces_of_others(view)))


def foreign_warnings(view: View) -> list[str]:
    """Ports that are attached as NICs which are to go, and that were not made for them."""
    gone = [nic for nic, _state in view.nics if not nic.present]
    others = {nic.iface_id: view.attached.ports(nic.iface_id) - view.attached.made_for(nic.iface_id) - view.names_of_ours for nic in gone}
    return [(
        f"{', '.join(sorted(names))}: this interface is attached as {iface_id} but is not managed by this task, so it was not deleted. "
        "Delete it with the tool that created it."
    ) for iface_id, names in others.items() if names]


def address_warnings(view: View) -> list[str]:
    """Addresses of the host's on its ends of NICs: it speaks in the instances' network, or takes what is theirs."""
    spoken = [(nic, state) for nic, state in view.nics if nic.type != REPRESENTOR and state.ours and state.addresses]
    return [(
        f"Host-side interface {nic.name} has the address {', '.join(state.addresses)}, which exposes this host on the network of "
        f"{nic.iface_id}. To remove the address, run: {'; '.join(f'ip address del {each} dev {nic.name}' for each in state.addresses)}."
    ) for nic, state in spoken]


def _located(nics: list[Nic]) -> list[Nic]:
    """NICs of virtual functions by the name of what stands for them."""
    found = []
    for nic in nics:
        if nic.has_port and nic.type == REPRESENTOR and nic.parent is not None and nic.vf is not None:
            name = find_representor(nic.parent, nic.vf)
            if name is None:
                raise InvalidInput([nic.fault("vf", (
                    f"this host has no representor for virtual function {nic.vf} of {nic.parent}. "
                    "Put the device into switchdev mode and create the virtual function."
                ))])
            nic = replace(nic, name=name)
        found.append(nic)
    return found


def _rooms(links: Links, nics: list[Nic]) -> dict[str, Namespace]:
    """The namespaces of NICs, by the NICs' paths; one that several NICs are in is read once."""
    faults: list[Fault] = []
    instances = Instances()
    namespaces: dict[tuple, Namespace] = {}
    found: dict[str, Namespace] = {}
    taken: dict[tuple, Nic] = {}
    home = _identity("/proc/self/ns/net")
    for nic in nics:
        netns = _find(instances, nic, faults)
        if netns is None:
            continue
        coming = nic.persistent and not os.path.exists(netns.path)
        try:
            here = (netns.path,) if coming else _identity(netns.path)
        except OSError:
            faults.append(nic.fault("netns", f"the network namespace {netns} no longer exists. Start the instance, then run the task again."))
            continue
        if here == home:
            faults.append(nic.fault("netns", (
                f"{nic.netns} uses the host's network namespace. Start the instance in its own network namespace, without interfaces."
            )))
            continue
        if coming:
            # The first NIC has it made.
            namespaces[here] = Namespace(netns, None, (), coming=here not in namespaces)
        elif here not in namespaces:
            try:
                with Links(netns) as guests:
                    namespaces[here] = Namespace(netns, links.space_of(netns), tuple(guests.all()))
            except (HostError, OSError) as exc:
                faults.append(nic.fault("netns", str(exc)))
                continue
        found[nic.path] = namespaces[here]
        first = taken.setdefault((here, nic.guest_name), nic)
        if first is not nic:
            faults.append(nic.fault("guest_name", f"{nic.guest_name} in {netns} is also used by {first.path}. Choose a unique name."))
    if faults:
        raise InvalidInput(faults)
    return found


def _find(instances: Instances, nic: Nic, faults: list[Fault]) -> Netns | None:
    """The namespace that a NIC needs: none, or one that is not there, which is a fault unless it can be made."""
    if not nic.has_port or nic.type != VETH:
        return None
    if nic.persistent:
        return _lasting(instances, nic, faults)
    try:
        return instances.find(str(nic.netns))
    except ValueError as exc:
        faults.append(nic.fault("netns", str(exc)))
        return None


def _lasting(instances: Instances, nic: Nic, faults: list[Fault]) -> Netns | None:
    netns = named_netns(str(nic.netns))
    if not os.path.exists(netns.path):
        with suppress(ValueError):
            instances.find(str(nic.netns))
            faults.append(nic.fault("persistent", (
                f"the container {nic.netns} is running in its own network namespace, so it would lose its NIC if the NIC moved to a "
                "persistent namespace. Stop the container first, then start it in the persistent namespace."
            )))
            return None
    return netns


def _identity(path: str) -> tuple[int, int]:
    status = os.stat(path)
    return status.st_dev, status.st_ino
