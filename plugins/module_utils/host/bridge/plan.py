# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Plan the creation, repair and deletion of a managed bridge.

A record on the host says that the bridge belongs to the uplink. It is written first and deleted last, so that the next run can complete
an interrupted task.
"""

from __future__ import annotations

import shlex
from dataclasses import dataclass, field, replace

from ...errors import Fault, InvalidInput
from ...model import open_vswitch as model
from ...model.edits import Merge
from ...model.marks import UPLINK_MARK
from ...model.rows import Row
from ..links.actions import DeleteLink, SetLink, SetSysctl, Step
from ..links.boot import Unit, unit_steps
from ..links.config_files import read_record, record_steps
from ..links.ip_config import IpConfig, ip_steps, read_ip_config
from ..links.library import pyroute2
from ..links.links import Link, Links, read_sysctl, refusal
from ..links.names import MARK, short, uplink_pair
from ..links.programs import Run, disable_checksum_offload
from ..links.steps import delete_step, set_steps, sysctl_steps
from .conflicts import name_in_use
from .dnsmasq import configuration, dnsmasq_steps
from .firewall.docker import docker_steps
from .firewall.isolation import inbound_rules, isolation_rules
from .firewall.tables import nftables_steps, ruleset
from .firewall.underlay import bridge_steps
from .forwarding import former_routing, forwarding_steps
from .spec import Bridge, Names
from .systemd import unit_removal_steps


@dataclass
class BridgePlan:
    """The steps before and after the Open vSwitch transaction."""

    before: list[Step] = field(default_factory=list)
    after: list[Step] = field(default_factory=list)
    warnings: list[str] = field(default_factory=list)


@dataclass(frozen=True)
class AddBridge:
    """Create a Linux bridge. Its MAC address is set in the same request, because udev would otherwise assign one."""

    name: str
    hwaddr: str

    def command(self) -> str:
        return shlex.join(["ip", "link", "add", "name", self.name, "address", self.hwaddr, "type", "bridge"])

    def perform(self, links: Links) -> None:
        try:
            links.socket.link("add", ifname=self.name, kind="bridge", address=self.hwaddr)
        except pyroute2().NetlinkError as exc:
            raise refusal(self, exc) from exc


def ovs_rows(bridge: Bridge, datapath_type: str | None) -> tuple[Row, ...]:
    """Return the rows of a bridge with the driver openvswitch."""
    columns = {"external_ids": Merge({UPLINK_MARK: bridge.uplink.name}), "other_config": Merge({"hwaddr": bridge.settings.hwaddr})}
    row = model.bridge(bridge.name, columns if datapath_type is None else {**columns, "datapath_type": datapath_type})[0]
    return (row, *model.port(bridge.name, bridge.name, interface={"type": "internal", "mtu_request": bridge.settings.mtu}))


def expected_link(links: Links, bridge: Bridge) -> Link:
    """Return the Linux bridge as it will be when its steps are done."""
    new = Link(index=-1, name=bridge.name, kind="bridge", mtu=0, up=True, address=None, alias=None, master=None, peer=None, peer_space=None)
    return replace(links.get(bridge.name) or new, mtu=bridge.settings.mtu, address=bridge.settings.hwaddr)


def plan_bridge(links: Links, bridge: Bridge, userspace: bool, postpones_update: bool = False) -> BridgePlan:
    """Return the plan that creates or repairs a bridge. `userspace` says whether Open vSwitch uses the netdev datapath.

    With `postpones_update`, a bridge that an earlier release created does not get the isolation rules that it lacks.
    """
    names, settings, link = bridge.names, bridge.settings, links.get(bridge.name)
    if link and not settings.is_ovs and not _is_own(link, names):
        raise InvalidInput([name_in_use(bridge.name)])
    record = read_record(names.file("json"))
    applied, desired = IpConfig.from_record(record), bridge.ip_config
    identity = {"uplink": names.uplink, "name": bridge.name, "is_ovs": settings.is_ovs}
    # The groups of rules, by the key that records their installation.
    filters = {"isolated": isolation_rules(bridge, former_routing(links, bridge.routed_versions)), "inbound_filter": inbound_rules(bridge)}
    installed = [key for key in filters if record.get(key)] if record and postpones_update else list(filters)
    rules = ruleset(bridge, (rule for key in installed for rule in filters[key]))
    identity.update(dict.fromkeys(installed, True))
    recording = record_steps(names.file("json"), {**identity, **desired.to_record()})
    setup = _setup_actions(bridge, userspace)
    current = read_ip_config(links, link, with_routes=bool(applied.routes or desired.routes)) if link else IpConfig()
    addresses = ip_steps(bridge.name, None, current=current, applied=applied, desired=desired)
    forwarding, warnings, at_boot = forwarding_steps(links, names.uplink, bridge.routed_versions)
    steps = [
        *(_repair_steps(bridge, link) if link else [_creation_step(bridge, setup)]),
        *addresses,
        *(recording if record else ()),
        *nftables_steps(names.table, rules),
        *docker_steps(names, bridge),
        *unit_steps(_boot_unit(bridge, setup, [*at_boot, Run(names.table.load)] if rules else at_boot)),
        *dnsmasq_steps(names, configuration(bridge), restart=bool(addresses)),
    ]
    first = forwarding if record else [*recording, *bridge_steps(bridge.name, present=True), *forwarding]
    # The interface of an Open vSwitch bridge exists only after the transaction.
    return BridgePlan(first, steps, warnings) if settings.is_ovs else BridgePlan(first + steps, [], warnings)


def _alias(names: Names) -> str:
    return f"{MARK} bridge {short(names.uplink)}"


def _is_own(link: Link, names: Names) -> bool:
    """Return whether a Linux bridge is the recorded one. After an interrupted task, it has no alias yet and is still down."""
    return link.kind == "bridge" and (link.alias == _alias(names) or not link.alias and not link.up)


def _ipv6_settings(bridge: Bridge) -> dict[str, str]:
    """Return the interface's IPv6 settings. Machines on the bridge must not be able to change the host's routes."""
    return {"accept_ra": "0", "disable_ipv6": "0" if 6 in bridge.settings.families else "1"}


def _setup_actions(bridge: Bridge, userspace: bool) -> tuple[object, ...]:
    sysctls = (SetSysctl("ipv6", bridge.name, key, value) for key, value in _ipv6_settings(bridge).items())
    if bridge.settings.is_ovs:
        return (*sysctls, SetLink(bridge.name, up=True))
    offload = [disable_checksum_offload(bridge.name)] if userspace else []
    return (*sysctls, *offload, SetLink(bridge.name, alias=_alias(bridge.names), mtu=bridge.settings.mtu, up=True))


def _creation_step(bridge: Bridge, setup: tuple[object, ...]) -> Step:
    label, after = f"link {bridge.name}", {"address": bridge.settings.hwaddr, "mtu": bridge.settings.mtu, "up": True}
    if bridge.settings.is_ovs:
        return Step(label, {}, after, setup, (SetLink(bridge.name, up=False),))
    return Step(label, {}, after, (AddBridge(bridge.name, bridge.settings.hwaddr), *setup), (DeleteLink(bridge.name),))


def _repair_steps(bridge: Bridge, link: Link) -> list[Step]:
    settings, wanted = bridge.settings, _ipv6_settings(bridge)
    current = {key: read_sysctl("ipv6", link.name, key) for key in wanted}
    different = {key: value for key, value in wanted.items() if current[key] not in (None, value)}
    native = {} if settings.is_ovs else {"alias": _alias(bridge.names), "address": settings.hwaddr, "mtu": settings.mtu}
    return sysctl_steps(link.name, different, current) + set_steps(link, {**native, "up": True})


def _boot_unit(bridge: Bridge, setup: tuple[object, ...], first: list[Run]) -> Unit:
    names, is_ovs = bridge.names, bridge.settings.is_ovs
    # A nested tuple may fail, as this action does if the bridge exists.
    create = [] if is_ovs else [(AddBridge(bridge.name, bridge.settings.hwaddr),)]
    return Unit(
        names.boot_unit,
        f"Managed bridge of the OVN uplink {names.uplink}",
        (*first, *create, *setup, *bridge.ip_config.actions(bridge.name)),
        before=f"overlay-ovn-uplink-{names.key}.service ovn-controller.service",
        after="network.target nftables.service ovs-vswitchd.service",
        needs=bridge.name if is_ovs else None,
    )


def plan_removal(links: Links, uplink: str, new_parent: str | None) -> BridgePlan:
    """Return the plan that deletes the bridge of an uplink, if it has one. An Open vSwitch bridge is deleted with the uplink's rows."""
    names = Names(uplink)
    record = read_record(names.file("json"))
    if not record:
        return BridgePlan()
    if new_parent == record["name"]:
        raise InvalidInput(
            [
                Fault(
                    "parent",
                    (
                        f"{new_parent} was created as a managed bridge, and is deleted when the uplink no longer manages it. "
                        "Set managed: true on the uplink again, or choose another parent."
                    ),
                )
            ]
        )
    forwarding, warnings, _at_boot = forwarding_steps(links, uplink, ())
    unit = unit_removal_steps(names.boot_unit)
    steps = [
        *dnsmasq_steps(names, ""),
        *unit,
        *forwarding,
        *nftables_steps(names.table, ""),
        *_deletion_steps(links, names, record["name"]),
        *docker_steps(names, None),
        *bridge_steps(record["name"], present=False),
        *record_steps(names.file("json"), {}),
    ]
    # With a new parent, traffic moves there first. Otherwise the bridge mapping is deleted last, because later runs look for it.
    return BridgePlan([], steps, warnings) if new_parent else BridgePlan(steps, [], warnings)


def _deletion_steps(links: Links, names: Names, name: str) -> list[Step]:
    link = links.get(name)
    if not link or not _is_own(link, names):
        return []
    if ports := sorted(set(links.ports_of(link)) - set(uplink_pair(names.uplink))):
        raise InvalidInput(
            [
                Fault(
                    "name",
                    (
                        f"the managed bridge {name} has unmanaged ports that would be disconnected: {', '.join(ports)}. Move or delete those ports first."
                    ),
                )
            ]
        )
    return [delete_step(link)]
