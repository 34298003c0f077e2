# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""What is wished of an uplink, and what of it is wrong whatever the host is like."""

from __future__ import annotations

from dataclasses import dataclass

from ...errors import Fault
from ...model.vlans import vlan_range
from ..links.boot import Unit
from ..links.names import link_faults, uplink_alias, uplink_bridge
from ..ovs.bridges import mapping_faults

AUTO, PHYSICAL, OVS, NATIVE = TYPES = ("auto", "physical", "ovs_bridge", "native_bridge")
VLANS = range(1, 4095)
MTUS = range(576, 65536)


@dataclass(frozen=True)
class Uplink:
    """An uplink as wished."""

    name: str
    type: str = AUTO
    parent: str | None = None
    vlan: int | None = None
    gvrp: bool = False
    mtu: int | None = None
    bridge: str | None = None
    datapath_type: str | None = None
    migrate_address: bool = False
    force: bool = False
    vlan_tagged: list[str] | None = None
    # The MAC address of the port in a Linux bridge, instead of a derived one.
    port_hwaddr: str | None = None

    @property
    def own_bridge(self) -> str:
        """The Open vSwitch bridge that is made for it, where the parent is none."""
        return self.bridge or uplink_bridge(self.name)

    @property
    def alias(self) -> str:
        """The mark on links that were made for it."""
        return uplink_alias(self.name)

    def at_boot(self, actions: tuple = (), needs: str | None = None) -> Unit:
        """The unit that does this to its links at each start of the host, when the one that it C(needs) is there."""
        number = uplink_bridge(self.name).removeprefix("ovn")
        return Unit(f"overlay-ovn-uplink-{number}", f"Links of the OVN uplink {self.name}", actions, needs=needs, repeats=True)


def read_uplink(params: dict) -> Uplink:
    return Uplink(**{name: params[name] for name in Uplink.__dataclass_fields__ if name != "port_hwaddr"})


def input_faults(uplink: Uplink) -> list[Fault]:
    faults = mapping_faults("name", uplink.name) + link_faults("bridge", uplink.bridge) + link_faults("parent", uplink.parent)
    if uplink.vlan is not None and uplink.vlan not in VLANS:
        faults.append(Fault("vlan", f"{uplink.vlan} is out of range. Valid values: 1 to 4094."))
    for index, text in enumerate(uplink.vlan_tagged or ()):
        try:
            vlan_range(text)
        except ValueError as exc:
            faults.append(Fault(f"vlan_tagged[{index}]", str(exc)))
    if uplink.mtu is not None and uplink.mtu not in MTUS:
        faults.append(Fault("mtu", f"{uplink.mtu} is out of range. Valid values: 576 to 65535."))
    if uplink.migrate_address:
        faults.append(Fault("migrate_address", (
            "moving the host's IP address to the bridge automatically is not supported, because a failure would make the host "
            "unreachable. "
            "In the host's network configuration, add the interface to an Open vSwitch or Linux bridge and move the address to that "
            "bridge. Then use the bridge as the parent."
        )))
    return faults
