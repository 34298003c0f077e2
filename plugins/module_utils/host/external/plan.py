# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Plan the interface changes, Open vSwitch ports and boot units that attach external ports and detach obsolete ones."""

from __future__ import annotations

import json
from contextlib import suppress
from dataclasses import dataclass, field
from typing import Any

from ...model import open_vswitch as model
from ...model.edits import Merge
from ...model.marks import EXTERNAL_PORT_MARK, OWNER_MARK, TYPE_MARK
from ...model.rows import Row
from ...ovsdb.session import Session
from ..links.actions import DeleteLink, SetLink, SetSysctl, Step
from ..links.boot import Unit, unit_steps
from ..links.links import Link, Links, read_sysctl
from ..links.steps import QUIET, delete_step, link_steps, quiet_steps, set_steps, sysctl_steps
from ..nic.rows import IFACE_ID, read_attached
from ..ovs.bridges import bridge_with
from ..ovs.reopen import opened
from .devices import Device, digest, find_device, port_alias
from .spec import Interface, Port, invalid


@dataclass
class Plan:
    """The steps before the transaction, its rows, and the steps after it. C(interfaces) maps logical ports to interface names."""

    before: list[Step] = field(default_factory=list)
    rows: list[Row] = field(default_factory=list)
    after: list[Step] = field(default_factory=list)
    reopened: list[str] = field(default_factory=list)
    interfaces: dict[str, str] = field(default_factory=dict)


def plan_ports(session: Session, links: Links, ports: list[Port], bridge: str, owner: str) -> Plan:
    """Return the plan that leaves exactly these ports attached for an owner. Raises InvalidInput."""
    attached, alias, plan = read_attached(session), port_alias(owner), Plan()
    owned = {name: ids for name, ids in attached.marks.items() if EXTERNAL_PORT_MARK in ids and ids.get(OWNER_MARK) == owner}
    devices: dict[str, Device] = {}
    for port in ports:
        if others := attached.ports(port.iface_id) - owned.keys():  # the user has attached it
            plan.interfaces[port.iface_id] = min(others)
            continue
        device = find_device(links, port, alias)
        if device.name not in owned and (holder := bridge_with(session, device.name)):
            raise invalid(
                port.path,
                "name",
                f"{device.name} is already a port of the Open vSwitch bridge {holder[0]}. Remove it from that bridge first.",
            )
        devices[device.name] = device
    created = {link.name: link for link in links.with_alias(alias)}
    for name in sorted({*owned, *created} - devices.keys()):
        plan.before += unit_steps(Unit(_unit_name(name), ""))
        if name in owned:
            plan.before += _restore_steps(links.get(name), owned[name][EXTERNAL_PORT_MARK])
            plan.rows.append(model.absent_port(name))
    # Obsolete interfaces are deleted first, because their replacements may need the same VLAN or VXLAN ID.
    plan.before += [delete_step(link) for name, link in created.items() if name not in devices or devices[name].link is None]
    for device in devices.values():
        _attach(plan, device, owned.get(device.name, {}), bridge, alias)
    return plan


def _attach(plan: Plan, device: Device, external_ids: dict[str, str], bridge: str, alias: str) -> None:
    """Add one port to the plan. An existing interface is changed only after its original settings are stored."""
    name, link = device.name, device.link
    create = (*device.create, SetLink(name, alias=alias)) if device.create else ()
    parent = [device.lower] if device.lower and isinstance(device.port, Interface) else []
    start = (*(SetSysctl("ipv6", name, key, value) for key, value in QUIET.items()), SetLink(name, mtu=device.mtu, up=True))
    plan.before += [step for each in parent for step in link_steps(each, None) if step not in plan.before]
    if link:
        plan.after += [*set_steps(link, {"alias": alias} if create else {}), *quiet_steps(link), *link_steps(link, device.mtu)]
    else:
        settings = {key: value for key, value in vars(create[0]).items() if value is not None}
        plan.before.append(Step(f"link {name}", {}, settings, (*create, *start), (DeleteLink(name),)))
        plan.reopened += [name] if external_ids else []
    original = external_ids.get(EXTERNAL_PORT_MARK) or _settings(link) if link and not create else "{}"
    note, columns = opened({TYPE_MARK: ""} if name in plan.reopened else external_ids)
    plan.rows += model.port(
        bridge,
        name,
        {"external_ids": Merge({EXTERNAL_PORT_MARK: original, **note})},
        {**columns, "external_ids": Merge({IFACE_ID: device.port.iface_id})},
    )
    at_boot = (*([create] if create else []), *(SetLink(each.name, up=True) for each in parent), *start)
    needs = name if not create else device.lower.name if device.lower else None
    plan.after += unit_steps(Unit(_unit_name(name), f"Interface of the OVN port {device.port.iface_id}", at_boot, needs=needs))
    plan.interfaces[device.port.iface_id] = name


def _unit_name(interface: str) -> str:
    """Return the name of the unit that sets up an interface at boot."""
    return f"overlay-ovn-external-{digest(interface)}"


def _sysctls(link: Link) -> dict[str, Any]:
    """Return the IPv6 settings that attaching an interface changes."""
    return {key: read_sysctl("ipv6", link.name, key) for key in QUIET}


def _settings(link: Link) -> str:
    """Return the settings to restore when an interface is detached, as JSON."""
    return json.dumps({"up": link.up, **_sysctls(link)}, sort_keys=True)


def _restore_steps(link: Link | None, stored: str) -> list[Step]:
    """Return the steps that restore the stored settings of an interface. There are none for created interfaces or a corrupt record."""
    if link:
        with suppress(ValueError, KeyError, TypeError):
            original, now = json.loads(stored), _sysctls(link)
            changed = {key: str(original[key]) for key in QUIET if original[key] not in (None, now[key])}
            return [*link_steps(link, None, bool(original["up"])), *sysctl_steps(link.name, changed, now)]
    return []
