# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""What an uplink's parent is on this host, and whether OVN may have it."""

from __future__ import annotations

from dataclasses import dataclass

from ...errors import Fault, InvalidInput, sure
from ...model.marks import UPLINK_MARK
from ...ovsdb.session import Session
from ..links.links import OVS_LINK, Link, Links
from ..links.names import link_faults
from ..ovs.bridges import bridge_faults, bridge_with, bridges, external_ids, fake_bridge_faults, require
from ..ovs.host_interfaces import shared
from .spec import AUTO, NATIVE, OVS, PHYSICAL, Uplink

# What ovs-vswitchd makes for its datapaths.
DATAPATH_LINKS = ("ovs-netdev", "ovs-system")
KINDS = {OVS: "an Open vSwitch bridge", NATIVE: "a Linux bridge", PHYSICAL: "a network interface"}


@dataclass(frozen=True)
class UplinkParent:
    """Where an uplink is to be wired. C(link) is the bridge or card, none where it is no link yet; C(below) carries the VLAN."""

    kind: str
    name: str
    link: Link | None
    below: Link | None = None
    # A managed bridge has a fixed MTU and MAC address, which do not follow its ports.
    managed: bool = False


def find_parent(session: Session, links: Links, uplink: Uplink) -> UplinkParent:
    """Raises InvalidInput when the parent is not there, not of the type wished, or somebody else's."""
    known = bridges(session)
    link = links.get(sure(uplink.parent))
    if link is None and uplink.parent not in known:
        raise _fault("parent", (
            f"there is no network interface {uplink.parent} on this host. Available interfaces: {', '.join(links.names())}. "
            "Correct the name, or set a different parent for this host."
        ))
    kind = uplink.type if uplink.type != AUTO else _kind(uplink, link, known)
    if uplink.vlan_tagged and not (kind == NATIVE and link and link.filters_vlans):
        raise _no_trunk(uplink, kind, link)
    if kind != OVS:
        _require_bridge(session, uplink, known)
    find = {OVS: _ovs_bridge, NATIVE: _native_bridge, PHYSICAL: _vlan if uplink.vlan else _card}[kind]
    return find(session, links, uplink, link, known)


def _no_trunk(uplink: Uplink, kind: str, link: Link | None) -> InvalidInput:
    """Return the error for tagged VLANs on a parent that is not used as a Linux bridge with VLAN filtering."""
    name = uplink.parent
    if link is None or link.kind != "bridge":
        remedy = (
            f"{name} is not a Linux bridge. Create one (ip link add BRIDGE up type bridge vlan_filtering 1), add the physical interface "
            "to it, and use it as the parent."
        )
    elif kind != NATIVE:
        remedy = f"the option type is {kind}. Use type auto, and enable filtering on {name} if it is off."
    else:
        remedy = f"{name} does not filter VLANs. Enable filtering (ip link set {name} type bridge vlan_filtering 1)."
    return _fault("vlan_tagged", (
        f"this option requires a Linux bridge with VLAN filtering, but {remedy} Allow each VLAN on the physical port "
        f"(bridge vlan add dev PORT vid {sure(uplink.vlan_tagged)[0]}), and make these settings persistent in the host's network configuration. "
        "If no NIC on this host needs the trunk, set vlan_tagged: null in its ovn_uplink_parents instead. "
        "Omitting the option from the uplink removes the trunk from all promiscuous NICs."
    ))


def _kind(uplink: Uplink, link: Link | None, known: dict) -> str:
    """LXD's rule. A VLAN on a bridge of Open vSwitch is an interface over it; a Linux bridge filters by itself."""
    if uplink.parent in known:
        return PHYSICAL if uplink.vlan else OVS
    return NATIVE if link and link.kind == "bridge" else PHYSICAL


def _require_bridge(session: Session, uplink: Uplink, known: dict) -> None:
    """That the bridge of its own is nothing else, and nobody else's."""
    name = uplink.own_bridge
    if name == external_ids(session).get("ovn-bridge", "br-int"):
        raise _fault("bridge", f"{name} is OVN's integration bridge and cannot carry an uplink. Omit the option bridge, or choose another name.")
    mark = known.get(name, {}).get(UPLINK_MARK, uplink.name)
    if mark != uplink.name:
        raise _fault("bridge", (
            f"{name} belongs to the uplink {mark}. Two uplinks cannot share a bridge, because that would connect their networks. "
            "Omit the option bridge, or choose another name."
        ))
    require(bridge_faults(session, "bridge", name))


def _ovs_bridge(session: Session, links: Links, uplink: Uplink, link: Link | None, known: dict) -> UplinkParent:
    name = sure(uplink.parent)
    if name not in known:
        raise _other_type(uplink, link, known)
    if uplink.vlan:
        raise _fault("vlan", (
            f"VLAN {uplink.vlan} cannot be set directly on the Open vSwitch bridge {name}. "
            "Set type: physical, which creates a VLAN interface on the bridge."
        ))
    if uplink.bridge not in (None, name):
        raise _fault("bridge", (
            f"{uplink.bridge} differs from the parent bridge {name}. "
            "When the parent is an Open vSwitch bridge, the uplink uses that bridge directly. Omit the bridge option."
        ))
    if name == external_ids(session).get("ovn-bridge", "br-int"):
        raise _fault("parent", f"{name} is OVN's integration bridge. Specify a bridge that is connected to the external network.")
    if UPLINK_MARK in known[name]:
        raise _fault("parent", (
            f"{name} belongs to the uplink {known[name][UPLINK_MARK]} and would be deleted with it, so a second uplink cannot use this "
            f"bridge. Set the option parent to another bridge, or to the parent of {known[name][UPLINK_MARK]}."
        ))
    return UplinkParent(OVS, name, link)


def _native_bridge(session: Session, links: Links, uplink: Uplink, link: Link | None, known: dict) -> UplinkParent:
    name = sure(uplink.parent)
    if name in known or link is None or link.kind != "bridge":
        raise _other_type(uplink, link, known)
    if uplink.vlan and not link.filters_vlans:
        raise _fault("vlan", (
            f"the Linux bridge {name} does not filter VLANs, so VLAN {uplink.vlan} would have no effect. "
            f"Enable filtering (ip link set {name} type bridge vlan_filtering 1) and make that persistent in the host's network "
            "configuration. Alternatively, set type: physical, which creates a VLAN interface on the bridge."
        ))
    if not uplink.vlan and link.filters_vlans and not link.default_pvid:
        raise _fault("vlan", f"a VLAN ID is required, because the Linux bridge {name} filters VLANs and has no default VLAN (PVID).")
    return UplinkParent(NATIVE, name, link)


def _card(session: Session, links: Links, uplink: Uplink, link: Link | None, known: dict) -> UplinkParent:
    if link is None or uplink.parent in known or link.kind == "bridge":
        raise _other_type(uplink, link, known)
    _require_free(session, links, uplink, link)
    made = link.kind == "vlan" and link.alias == uplink.alias
    return UplinkParent(PHYSICAL, link.name, link, links.at(link.peer) if made else None)


def _vlan(session: Session, links: Links, uplink: Uplink, below: Link | None, known: dict) -> UplinkParent:
    """The VLAN interface that is there already under any name, else one called PARENT.VLAN."""
    if below is None:
        raise _fault("parent", (
            f"the bridge {uplink.parent} has no kernel interface on which to create a VLAN. "
            "Check that ovs-vswitchd is running (systemctl status ovs-vswitchd)."
        ))
    if below.name == external_ids(session).get("ovn-bridge", "br-int"):
        raise _fault("parent", f"{below.name} is OVN's integration bridge. Specify an interface that is connected to the external network.")
    name = f"{below.name}.{uplink.vlan}"
    link = links.vlan_over(below, sure(uplink.vlan)) or links.get(name)
    if uplink.mtu and uplink.mtu > below.mtu:
        raise _fault("mtu", (
            f"{uplink.mtu} exceeds the MTU {below.mtu} of {below.name}, which carries the VLAN. Raise the MTU of {below.name} first."
        ))
    if link is None:
        if link_faults("", name):
            raise _fault("vlan", (
                f"the VLAN interface name {name} would be too long. "
                f"Create the interface with a shorter name (ip link add link {below.name} name NAME type vlan id {uplink.vlan}) and make "
                "it persistent in the host's network configuration. The uplink finds it by its VLAN ID."
            ))
        _require_whole(session, links, uplink, below)
        return UplinkParent(PHYSICAL, name, None, below)
    if link.kind == "vlan" and (link.vlan, link.peer) != (uplink.vlan, below.index):
        raise _fault("vlan", (
            f"{name} already exists, but is VLAN {link.vlan} on "
            f"{getattr(links.at(link.peer), 'name', 'an interface in another namespace')}. Rename or delete that interface."
        ))
    _require_free(session, links, uplink, link)
    return UplinkParent(PHYSICAL, link.name, link, below)


def _require_whole(session: Session, links: Links, uplink: Uplink, below: Link) -> None:
    """That a card is in no bond and no bridge of others, which would lose the VLAN: the kernel gives its frames to a VLAN interface first."""
    master = links.at(below.master)
    bridge, marks = bridge_with(session, below.name) or (None, {})
    holder = master.name if master and master.kind != OVS_LINK else bridge
    if holder not in (None, below.name) and UPLINK_MARK not in marks:
        raise _fault("parent", (
            f"the interface {below.name} belongs to {holder}. "
            f"An uplink on that interface would take the traffic of VLAN {uplink.vlan} away from {holder}. "
            f"Use {holder} as the parent, or remove {below.name} from it."
        ))


def _require_free(session: Session, links: Links, uplink: Uplink, link: Link) -> None:
    """That a card is nobody's: given to OVN it is lost to everybody else."""
    name = link.name
    if link.is_loopback:
        raise _fault("parent", f"{name} is the host's loopback interface. Specify an interface that is connected to the external network.")
    if name in DATAPATH_LINKS:
        raise _fault("parent", f"{name} is internal to Open vSwitch. Specify an interface that is connected to the external network.")
    if uplink.mtu and link.max_mtu and uplink.mtu > link.max_mtu:
        raise _fault("mtu", f"{uplink.mtu} exceeds the maximum MTU of {name}, which is {link.max_mtu}.")
    above = next((each for each in links.vlans_over(link) if uplink.mtu and each.mtu > uplink.mtu), None)
    if above:
        raise _fault("mtu", (
            f"{uplink.mtu} is too low: the VLAN interface {above.name} on {name} has MTU {above.mtu}, which would be lowered too. "
            f"Use at least {above.mtu}, or lower the MTU of {above.name} first."
        ))
    _require_no_port(session, uplink, name)
    master = links.at(link.master)
    if master and master.kind != OVS_LINK:
        raise _fault("parent", (
            f"{name} is already a member of {master.name}. "
            f"Use {master.name} as the parent if it is connected to the uplink network, or remove {name} from it."
        ))
    addresses = links.global_addresses(link)
    if addresses:
        raise _fault("parent", (
            f"{name} has the address {', '.join(addresses)}. "
            "OVN needs exclusive use of an uplink interface, so this host would lose that address (migrate_address is false). "
            f"Move the address to another interface, or add {name} to a bridge that holds the address and use that bridge as the parent."
        ))
    sharing = links.sharing(link)
    if sharing:
        raise _fault("parent", f"{name} {shared(sharing)} Delete the interfaces that share it, or choose another parent.")


def _require_no_port(session: Session, uplink: Uplink, name: str) -> None:
    """That no bridge of Open vSwitch has a card, but for the uplink's own."""
    bridge, marks = bridge_with(session, name) or (None, {})
    if bridge in (None, uplink.own_bridge) or marks.get(UPLINK_MARK) == uplink.name:
        return
    require(fake_bridge_faults(session, "parent", name))
    if UPLINK_MARK in marks:
        raise _fault("parent", (
            f"{name} is already used by the uplink {marks[UPLINK_MARK]}. "
            "Set the option vlan on one of the two uplinks, or choose another interface."
        ))
    raise _fault("parent", (
        f"{name} is already a port of the Open vSwitch bridge {bridge}. "
        f"Use {bridge} as the parent if it is connected to the uplink network, or remove {name} from it."
    ))


def _other_type(uplink: Uplink, link: Link | None, known: dict) -> InvalidInput:
    kind = OVS if uplink.parent in known else NATIVE if link and link.kind == "bridge" else PHYSICAL
    return _fault("type", f"{uplink.type} does not match the parent: {uplink.parent} is {KINDS[kind]}. Use type {kind} or auto.")


def _fault(path: str, message: str) -> InvalidInput:
    return InvalidInput([Fault(path, message)])
