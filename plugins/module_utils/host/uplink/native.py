# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""An uplink over a Linux bridge, which keeps its addresses and its ports: a pair of links leads from it to OVN's bridge."""

from __future__ import annotations

from dataclasses import replace
from itertools import groupby

from ...errors import Fault, InvalidInput, first_few, sure
from ...model.vlans import vlan_range
from ..links.actions import AddPair, AddPortVlan, AddTaggedVlans, DeleteLink, DeletePortVlan, SetLink, SetSysctl, Step
from ..links.links import Link, Links
from ..links.names import HIGHEST, uplink_hwaddr, uplink_pair
from ..links.steps import QUIET, delete_step, quiet_steps, set_steps
from .parent import UplinkParent
from .rows import CurrentWiring, WiringPlan
from .spec import Uplink

NO_ADDRESS = "00:00:00:00:00:00"
# What a bridge without ports has; one with the pair alone has that of the pair.
OWN_MTU = 1500


def native_wire(links: Links, uplink: Uplink, parent: UplinkParent, wiring: CurrentWiring) -> WiringPlan:
    names = uplink_pair(uplink.name)
    inner, outer = (links.get(name) for name in names)
    bridge = sure(parent.link)
    others = _other_ports(links, uplink, bridge)
    follows = not parent.managed and uplink.mtu and inner and not others and inner.mtu == bridge.mtu
    bridge = replace(bridge, mtu=OWN_MTU) if follows else bridge
    steps = pair_steps(uplink, bridge, inner, outer, links.port_vlans(inner) if inner else {})
    if not parent.managed and (inner is None or inner.master != bridge.index):
        steps = keep_address_steps(bridge, others) + steps
    at_boot = uplink.at_boot(tuple(action for step in _new_pair(uplink, bridge, inner) for action in step.actions), parent.name)
    # This task creates a managed bridge itself, and the unit must not run at the same time.
    at_boot = replace(at_boot, repeats=not parent.managed)
    return WiringPlan(uplink.own_bridge, names[1], None, frozenset(names), steps, anew=not _is_whole(inner, outer), at_boot=at_boot)


def native_warnings(links: Links, uplink: Uplink, bridge: Link) -> list[str]:
    """What makes a bridge a poor parent: without ports it leads nowhere, and has the MTU of the pair."""
    if _other_ports(links, uplink, bridge):
        return []
    return [(
        f"the Linux bridge {bridge.name} has no port other than OVN's, so it has no external connectivity and takes its MTU from OVN's "
        "port. "
        f"Add an external interface (ip link set INTERFACE master {bridge.name}), and make that persistent in the host's network "
        "configuration."
    )]


def trunk_warnings(links: Links, uplink: Uplink, bridge: Link) -> list[str]:
    """Return a warning for the items of vlan_tagged of which neither the bridge itself nor any other port carries a VLAN."""
    if not uplink.vlan_tagged:
        return []
    carried = links.carried_vlans({bridge.name, *_other_ports(links, uplink, bridge)})
    missing = [text for text in uplink.vlan_tagged if carried.isdisjoint(vlan_range(text))]
    if not missing:
        return []
    return [(
        f"No other port of the Linux bridge {bridge.name} carries these VLANs of uplink {uplink.name}, so they do not leave the host: "
        f"{first_few(missing)}. Allow each on the physical port (bridge vlan add dev PORT vid {missing[0]}), and make that persistent in "
        "the host's network configuration."
    )]


def detachment_warnings(links: Links, uplink: Uplink, bridge: Link) -> list[str]:
    """Return a warning if OVN's port exists but is in no bridge."""
    port = links.get(uplink_pair(uplink.name)[0])
    if not port or port.master:
        return []
    return [f"The uplink {uplink.name} was disconnected, because {port.name} was no longer a port of {bridge.name}. "
            "Another program recreated the bridge or removed the port."]


def _other_ports(links: Links, uplink: Uplink, bridge: Link) -> set[str]:
    return set(links.ports_of(bridge)) - set(uplink_pair(uplink.name))


def keep_address_steps(bridge: Link, ports: set[str]) -> list[Step]:
    """A Linux bridge without ports would take the pair's address, and none when the pair goes: it keeps its own once that is set."""
    if ports or bridge.address in (None, NO_ADDRESS):
        return []
    return [Step(f"link {bridge.name}", {"address_is_set": False}, {"address_is_set": True},
                 (SetLink(bridge.name, address=bridge.address),))]


def pair_steps(uplink: Uplink, bridge: Link, inner: Link | None, outer: Link | None, vlans: dict[int, bool]) -> list[Step]:
    """What is to be done to the pair. C(inner) is the end that is the bridge's port, and C(vlans) are that port's now. The
    port comes up last, when it carries no VLAN but its own."""
    ends = [link for link in (inner, outer) if link]
    for link in ends:
        if not link.is_pair:
            raise InvalidInput([Fault("name", (
                f"the uplink needs the interface name {link.name}, which is already in use ({link.kind or 'physical interface'}). "
                "Rename or delete that interface."
            ))])
    if inner and outer and _is_whole(inner, outer):
        steps = [step for link in ends for step in _repair(uplink, link, bridge)]
        if inner.master != bridge.index:
            steps.append(_into(inner.name, bridge))
            vlans = _given(bridge)
        return steps + vlan_steps(uplink, inner.name, bridge, vlans) + [_up(link.name) for link in (outer, inner) if not link.up]
    return [delete_step(link) for link in ends] + _new_pair(uplink, bridge, inner)


def _new_pair(uplink: Uplink, bridge: Link, before: Link | None) -> list[Step]:
    """All that makes the pair. C(before) was the bridge's port until now."""
    names = uplink_pair(uplink.name)
    steps = _make(uplink, bridge, _hwaddr(uplink, bridge, before))
    steps += [_into(names[0], bridge)] + vlan_steps(uplink, names[0], bridge, _given(bridge))
    steps += [_up(name) for name in reversed(names)]
    return [replace(step, undo=(DeleteLink(names[0]),)) for step in steps]


def _hwaddr(uplink: Uplink, bridge: Link, port: Link | None) -> str:
    """It stays, once it is one of ours: the bridge's own may be another after each start of the host."""
    if uplink.port_hwaddr:
        return uplink.port_hwaddr
    now = port.address or "" if port else ""
    return now if now.startswith(f"{HIGHEST}:") else uplink_hwaddr(uplink.name, bridge.address)


def _is_whole(inner: Link | None, outer: Link | None) -> bool:
    return bool(inner and outer and inner.peer == outer.index and inner.peer_space is None)


def vlan_steps(uplink: Uplink, port: str, bridge: Link, vlans: dict[int, bool]) -> list[Step]:
    """Return the steps after which the port carries only the uplink's untagged VLAN and its tagged VLANs."""
    if not bridge.filters_vlans:
        return []
    wanted = uplink.vlan or bridge.default_pvid
    tagged = {vlan for text in uplink.vlan_tagged or () for vlan in vlan_range(text)} - {wanted}
    actions: list = [DeletePortVlan(port, vlan) for vlan in sorted(vlans.keys() - tagged - {wanted})]
    missing = sorted(vlan for vlan in tagged if vlans.get(vlan) is not False)
    for _offset, consecutive in groupby(enumerate(missing), key=lambda each: each[1] - each[0]):
        run = [vlan for _index, vlan in consecutive]
        actions.append(AddTaggedVlans(port, run[0], run[-1]))
    if not vlans.get(wanted):
        actions.append(AddPortVlan(port, wanted))
    return [Step(f"VLANs of {port}", {"vlans": sorted(vlans)}, {"vlans": [wanted, *sorted(tagged)]}, tuple(actions))] if actions else []


def _given(bridge: Link) -> dict[int, bool]:
    """The VLANs of a new port of a bridge."""
    return {bridge.default_pvid: True} if bridge.filters_vlans and bridge.default_pvid else {}


def _mtu(uplink: Uplink, bridge: Link) -> int:
    """Never below the bridge's, which would follow it down."""
    return max(bridge.mtu, uplink.mtu or 0)


def _make(uplink: Uplink, bridge: Link, hwaddr: str) -> list[Step]:
    inner, outer = uplink_pair(uplink.name)
    mtu = _mtu(uplink, bridge)
    common = {"mtu": mtu, "alias": uplink.alias, **{f"ipv6.{key}": value for key, value in QUIET.items()}}
    first = (AddPair(inner, mtu, None, outer, mtu, None), *_dress(inner, uplink, hwaddr))
    return [
        Step(f"link {inner}", {}, {"peer": outer, "address": hwaddr, **common}, first),
        Step(f"link {outer}", {}, {"peer": inner, **common}, _dress(outer, uplink)),
    ]


def _dress(name: str, uplink: Uplink, hwaddr: str | None = None) -> tuple:
    quiet = (SetSysctl("ipv6", name, key, value) for key, value in QUIET.items())
    return (SetLink(name, alias=uplink.alias, address=hwaddr), *quiet)


def _repair(uplink: Uplink, link: Link, bridge: Link) -> list[Step]:
    least = _mtu(uplink, bridge)
    wanted: dict = {"alias": uplink.alias} if link.alias != uplink.alias else {}
    if link.mtu < least or uplink.mtu and link.mtu != least:
        wanted["mtu"] = least
    if link.name == uplink_pair(uplink.name)[0]:
        wanted["address"] = _hwaddr(uplink, bridge, link)
    return set_steps(link, wanted) + quiet_steps(link)


def _into(name: str, bridge: Link) -> Step:
    return Step(f"link {name}", {}, {"master": bridge.name}, (SetLink(name, master=bridge.name),))


def _up(name: str) -> Step:
    return Step(f"link {name}", {"up": False}, {"up": True}, (SetLink(name, up=True),), (SetLink(name, up=False),))
