# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The content of a graph, independent of its format: a logical view and a physical view. No I/O."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass, field

from ..network.base.pool_names import address_count, by_pool
from ..reach.survey import Survey
from ..reach.topology import LOCALNET, NORMAL, Door, Listener, Port, Router, Topology

UP, DOWN, PLAIN = "up", "down", ""
ADD, CHANGE, DESTROY = "add", "change", "destroy"
# Terraform-style prefixes make changes recognizable without colour.
SIGNS = {"": "", ADD: "+ ", CHANGE: "~ ", DESTROY: "- "}


@dataclass(frozen=True)
class Entry:
    """A line in a box, such as a NIC. C(state) is UP, DOWN or PLAIN. C(intent) is hidden and only used to detect changes."""

    text: str
    detail: str
    state: str = field(default=PLAIN, compare=False)
    intent: str = ""
    action: str = ""
    # Shown on a second line.
    note: str = ""

    @property
    def label(self) -> str:
        return SIGNS[self.action] + self.text


@dataclass(frozen=True)
class Box:
    """A network, router or host, with C(details) below its title. Equality ignores its C(entries)."""

    key: str
    title: str
    details: tuple[str, ...] = ()
    entries: tuple[Entry, ...] = field(default=(), compare=False)
    intent: str = ""
    action: str = ""

    @property
    def label(self) -> str:
        return SIGNS[self.action] + self.title


@dataclass(frozen=True)
class Group:
    """Boxes below an optional parent box."""

    head: Box | None
    boxes: tuple[Box, ...]


@dataclass(frozen=True)
class Section:
    """The groups that are attached to one uplink, or to none."""

    title: str
    groups: tuple[Group, ...]


@dataclass(frozen=True)
class View:
    """One diagram. C(links) are pairs of box keys that get an additional line, such as peered routers."""

    title: str
    sections: tuple[Section, ...]
    links: tuple[tuple[str, str], ...] = ()

    @property
    def boxes(self) -> list[Box]:
        return [box for section in self.sections for group in section.groups for box in (group.head, *group.boxes) if box]


def logical(survey: Survey) -> View:
    """Return the view of uplinks, routers and networks."""
    topology = survey.topology
    uplinks: dict[str, list[Group]] = {}
    left = {switch for switch, ports in topology.members.items() if not _is_joint(ports)}
    switches = {port.name: switch for switch, ports in topology.gateways.items() for port in ports}
    doors, joined = {door.beside.name: door for door in topology.doors}, _joined(topology)
    # Place peered routers next to each other.
    for router in sorted(topology.routers, key=lambda each: (min([each.name, *joined[each.name]]), each.name)):
        below = left & {switches[port.name] for port in router.ports if port.name in switches}
        left -= below
        own = [doors[port.name] for port in router.ports if port.name in doors]
        group = Group(_router(router, own, joined[router.name], survey), tuple(_network(switch, topology) for switch in sorted(below)))
        uplinks.setdefault(min((door.port.network for door in own), default=""), []).append(group)
    for switch in sorted(left):
        title = min((port.network for port in topology.members[switch] if port.kind == LOCALNET), default="")
        uplinks.setdefault(title, []).append(Group(None, (_network(switch, topology),)))
    # Place the section without an uplink last.
    titles = sorted(uplinks, key=lambda title: (not title, title))
    links = sorted((f"router {one}", f"router {other}") for one, others in joined.items() for other in others if one < other)
    return View("Networks", tuple(Section(title, tuple(uplinks[title])) for title in titles), tuple(links))


def physical(survey: Survey) -> View:
    """Return the view of chassis with their NICs and gateways."""
    topology, placement = survey.topology, survey.placement
    entries: dict = {host: [] for host in (*placement.chassis, None)}
    for door in topology.doors:
        if door.name in placement.bindings:
            entries[placement.host(door)].append(Entry(f"gateway of {door.router.name}", ""))
    for pool, ports in by_pool((port for _name, port in sorted(topology.ports.items()) if port.kind == NORMAL), str, placement.host):
        entries[placement.host(ports[0])].append(_nic(pool, ports, ports[0].network, topology))
    boxes = [Box(f"host {host.name}", host.name, tuple(map(" ".join, host.encaps)), tuple(entries[host])) for host in placement.chassis]
    boxes += [Box("host", "not bound to a chassis", (), tuple(entries[None]))] if entries[None] else []
    return View("Hosts", (Section("", tuple(Group(None, (box,)) for box in boxes)),))


def _is_joint(ports: list[Port]) -> bool:
    """Return whether a switch with these ports only connects routers to an uplink."""
    kinds = {port.kind for port in ports}
    return LOCALNET in kinds and NORMAL not in kinds and not ports[0].provider


def _router(router: Router, doors: list[Door], joined: list[str], survey: Survey) -> Box:
    """Return a router's box, with its forwards, load balancers and DNAT rules."""
    addresses = [
        str(interface.ip)
        for door in doors
        for interface in door.beside.interfaces
        if interface.network.num_addresses > 1 or interface.ip not in survey.topology.listen_addresses
    ]
    details = [f"uplink address {addresses[0]}", *addresses[1:]] if addresses else []
    details += [f"active gateway {host.name}" for door in doors if (host := survey.placement.host(door))]
    details += [f"peered with {name}" for name in joined]
    published = sorted({_listener(each) for each in router.listeners}, key=lambda entry: (entry.text, entry.note))
    return Box(f"router {router.name}", router.name, tuple(details), tuple(published))


def _listener(listener: Listener) -> Entry:
    text = f"{listener.address} {listener.protocol}/{listener.port}" if listener.port else str(listener.address)
    backends = [f"{address} port {port}" if port and port != listener.port else str(address) for address, port in listener.backends]
    return Entry(text, "", note=f"{listener.kind} to {', '.join(backends) or 'no backend'}")


def acl_note(names: Iterable[str]) -> str:
    """Return the label for the ACLs of a NIC, or an empty string if it has none."""
    listed = ", ".join(sorted(set(names)))
    return listed and f"ACL {listed}"


def _network(switch: str, topology: Topology) -> Box:
    name = topology.switches[switch]
    subnets = tuple(str(interface) for port in topology.gateways.get(switch, []) for interface in port.interfaces)
    groups = by_pool((port for port in topology.members[switch] if port.kind == NORMAL), str, lambda port: port.requested_chassis)
    nics = [
        _nic(pool, ports, address_count(len(ports)) if pool else " ".join(map(str, ports[0].addresses)), topology) for pool, ports in groups
    ]
    return Box(f"network {name}", name, subnets or ("no router",), tuple(nics), topology.intents.get(f"network {name}", ""))


def _nic(pool: str, ports: list[Port], detail: str, topology: Topology) -> Entry:
    """Return the entry of a pool or of a single NIC. A change to one of its ACLs counts as a change to the entry."""
    port = ports[0]
    intent = "".join(sorted(each.intent for each in ports)) + "".join(topology.intents[f"ACL {acl}"] for acl in sorted(port.acls))
    text = f"pool {pool} on {port.requested_chassis}" if pool else str(port)
    return Entry(text, detail, UP if all(each.is_up for each in ports) else DOWN, intent, note=acl_note(port.acls))


def _joined(topology: Topology) -> dict[str, list[str]]:
    """Return the peers of each router, by name."""
    owners = {port.name: router.name for router in topology.routers for port in router.ports}
    return {router.name: sorted({owners[port.peer] for port in router.ports if port.peer in owners}) for router in topology.routers}
