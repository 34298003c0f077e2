# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""A NIC as a task wants it on its host, and what can be wrong with that before anything is read."""

from __future__ import annotations

import grp
import pwd
from collections.abc import Callable
from dataclasses import dataclass, replace

from ...errors import Fault, InvalidInput
from ...model.values import unicast_mac
from ..containers.records import POOL_NAMESPACE, RUNTIMES, ContainerNic, holding_namespace
from ..links.boot import Unit
from ..links.names import NETNS_NAME, link_faults, nic_alias, nic_link, short
from .guest_spec import GUEST_CONFIG, GuestConfig, read_guest_config

VETH, TAP, NESTED, REPRESENTOR, LINK = "veth", "tap", "nested", "representor", "link"
MTUS = range(68, 65536)
ORDERS = range(2001)
# The kernel has no larger TAP: a frame with its header has 65535 bytes.
TAP_MTUS = range(68, 65522)
# The one after it means nobody.
LAST_OWNER = 2**32 - 2

OPTIONS = {
    "iface_id": {"type": "str", "required": True},
    "type": {"type": "str", "choices": [VETH, TAP, NESTED, REPRESENTOR, LINK], "default": VETH},
    "name": {"type": "str"},
    "netns": {"type": "str"},
    "persistent": {"type": "bool", "default": False},
    "guest_config": GUEST_CONFIG,
    "container": {"type": "dict", "options": {
        "runtime": {"type": "str", "choices": list(RUNTIMES), "required": True},
        "name": {"type": "str", "required": True},
        "network": {"type": "str", "required": True},
        "order": {"type": "int", "default": 0},
        "isolated": {"type": "bool", "default": False},
        "compose_project": {"type": "str"},
        "pool": {"type": "str"},
        "allow_published_ports": {"type": "bool", "default": False},
    }},
    "guest_name": {"type": "str", "default": "eth0"},
    "hwaddr": {"type": "str"},
    "mtu": {"type": "int"},
    "multi_queue": {"type": "bool", "default": False},
    "user": {"type": "str"},
    "group": {"type": "str"},
    "parent": {"type": "str"},
    "vf": {"type": "int"},
    "warn_if_missing": {"type": "bool", "default": True},
    "require_unused": {"type": "bool", "default": False},
}


@dataclass(frozen=True)
class Nic:
    """A NIC as wanted. C(path) is where the input describes it, C(user) and C(group) are numbers."""

    path: str
    iface_id: str
    type: str
    name: str
    netns: str | None = None
    persistent: bool = False
    guest_name: str = "eth0"
    hwaddr: str | None = None
    mtu: int | None = None
    multi_queue: bool = False
    user: int | None = None
    group: int | None = None
    parent: str | None = None
    vf: int | None = None
    present: bool = True
    owner: str = ""
    require_unused: bool = False
    warn_if_missing: bool = True
    guest_config: GuestConfig | None = None
    container: ContainerNic | None = None

    @property
    def alias(self) -> str:
        """The mark on the host's end, by which it is known as this NIC's."""
        return nic_alias(self.owner, self.iface_id)

    @property
    def word(self) -> str:
        """What stands for it in its mark."""
        return short(self.iface_id)

    @property
    def has_port(self) -> bool:
        """Whether something on the host stands for it: one that is nested comes through the one it is in."""
        return self.present and self.type != NESTED

    def at_boot(self, actions: tuple) -> Unit:
        """The unit that does this to its link at each start of the host, before any virtual machine starts."""
        return Unit(unit_name(nic_link(self.iface_id)), f"Link of the OVN port {self.word}", actions,
                    before="network.target", after="systemd-sysctl.service")

    def fault(self, option: str, message: str) -> Fault:
        return Fault(".".join(part for part in (self.path, option) if part), message, self.path and self.iface_id)


def unit_name(link: str) -> str:
    """The unit of the NIC whose link is called so when it is made."""
    return f"overlay-ovn-nic-{link.removeprefix('ovn')}"


def read_nics(entries: list[tuple[str, dict]], owner: str) -> list[Nic]:
    """The NICs of a task, which C(owner) runs, each with its place in the input. Raises InvalidInput with all that is wrong with any of them."""
    faults: list[Fault] = []
    nics = [replace(_read(path, entry, faults), owner=owner) for path, entry in entries]
    faults += _twice(nics, "iface_id", lambda nic: nic.iface_id)
    faults += _twice([nic for nic in nics if nic.has_port], "name", lambda nic: nic.name)
    faults += _twice([nic for nic in nics if nic.container], "container", lambda nic: str(nic.container))
    if faults:
        raise InvalidInput(faults)
    lasting = {nic.netns for nic in nics if nic.persistent and nic.has_port}
    return [replace(nic, persistent=nic.type == VETH and nic.netns in lasting) for nic in nics]


def _read(path: str, entry: dict, faults: list[Fault]) -> Nic:
    kind, present = entry["type"], entry["state"] == "present"
    name = entry["name"] or nic_link(entry["iface_id"])
    values = {key: entry[key] for key in ("iface_id", "netns", "persistent", "guest_name", "mtu", "multi_queue", "parent", "vf")}
    nic = Nic(path, type=kind, name=name, present=present, require_unused=bool(entry.get("require_unused")),
              warn_if_missing=entry.get("warn_if_missing", True), **values)
    if present and entry.get("guest_config") is not None:
        nic = _with_guest_config(nic, entry["guest_config"], faults)
    found = link_faults(nic.fault("name", "").path, entry["name"])
    found += link_faults(nic.fault("guest_name", "").path, nic.guest_name)
    found += [] if nic.iface_id.strip() else [nic.fault("iface_id", "must not be empty.")]
    mtus = TAP_MTUS if nic.type == TAP else MTUS
    if nic.mtu is not None and nic.mtu not in mtus:
        found.append(nic.fault("mtu", f"{nic.mtu} is out of range. Valid values: {mtus[0]} to {mtus[-1]}."))
    found += _needs(nic, entry) if present and not entry.get("container") else []
    faults += found
    nic = _with_numbers(nic, entry, faults)
    return _with_container(nic, entry["container"], faults) if present and entry.get("container") else nic


def _with_container(nic: Nic, options: dict, faults: list[Fault]) -> Nic:
    """Return the NIC as a persistent veth pair into its holding namespace. The network driver applies the IP configuration."""
    if nic.type != VETH or nic.netns or not nic.hwaddr:
        faults.append(nic.fault("container", "this option requires type veth and hwaddr, and cannot be combined with netns."))
    netns, config = holding_namespace(nic_link(nic.iface_id)), nic.guest_config or read_guest_config({})
    optional = {key: options[key] for key in ContainerNic._field_defaults if options.get(key)}
    if optional.get("order", 0) not in ORDERS:
        faults.append(nic.fault("container.order", f"{optional['order']} is out of range. Valid values: 0 to {ORDERS[-1]}."))
    if pool := options.get("pool"):
        # One namespace for the whole pool is much faster to read.
        netns, optional["parent"] = POOL_NAMESPACE + pool, nic_link(nic.iface_id)
        if not NETNS_NAME.fullmatch(netns):
            faults.append(nic.fault("container.pool", f"{pool!r} is not a valid name. Use letters, digits, dots, hyphens and underscores."))
    container = ContainerNic(options["runtime"], options["name"], options["network"], netns, str(nic.hwaddr), **vars(config), **optional)
    return replace(nic, netns=netns, persistent=True, guest_name=container.parent, guest_config=None, container=container)


def _with_guest_config(nic: Nic, options: dict, faults: list[Fault]) -> Nic:
    """Return the NIC with its parsed IP configuration, which makes it persistent."""
    if nic.type != VETH:
        faults.append(nic.fault("guest_config", f"a NIC of type {nic.type} has no network namespace. Remove this option, or use type veth."))
    try:
        return replace(nic, persistent=True, guest_config=read_guest_config(options))
    except ValueError as exc:
        faults.append(nic.fault("guest_config", str(exc)))
        return nic


def _needs(nic: Nic, entry: dict) -> list[Fault]:
    """What a NIC of its type must have."""
    if nic.type == VETH and not nic.netns:
        return [nic.fault("netns", "this option is required for a NIC of type veth. Specify the network namespace of the instance.")]
    if nic.type == VETH and nic.persistent and not NETNS_NAME.fullmatch(str(nic.netns)):
        return [nic.fault("netns", (
            f"{nic.netns} is not a valid name for a persistent network namespace. "
            "Use letters, digits, dots, hyphens and underscores, but not only digits."
        ))]
    if nic.type == REPRESENTOR and not entry["name"] and (nic.parent is None or nic.vf is None):
        return [nic.fault("name", (
            "this option is required for a NIC of type representor. "
            "Specify the representor interface, or set the options parent and vf to look it up."
        ))]
    if nic.type == LINK and not entry["name"]:
        return [nic.fault("name", (
            "this option is required for a NIC of type link. Specify the host-side interface that the container or VM manager creates."
        ))]
    return []


def _with_numbers(nic: Nic, entry: dict, faults: list[Fault]) -> Nic:
    given = {"hwaddr": unicast_mac, "user": _user, "group": _group}
    values = {key: entry[key] for key in given if entry[key] is not None and entry[key] != ""}
    for key, text in values.items():
        try:
            values[key] = given[key](text)
        except ValueError as exc:
            faults.append(nic.fault(key, str(exc)))
    return Nic(**{**nic.__dict__, **values})


def _user(text: str) -> int:
    return _numbered("user", text) if is_digits(text) else _number("user", text, lambda: pwd.getpwnam(text).pw_uid)


def _group(text: str) -> int:
    return _numbered("group", text) if is_digits(text) else _number("group", text, lambda: grp.getgrnam(text).gr_gid)


def is_digits(text: str) -> bool:
    return text.isascii() and text.isdigit()


def _numbered(kind: str, text: str) -> int:
    if len(text) > len(str(LAST_OWNER)) or int(text) > LAST_OWNER:
        raise ValueError(f"{text} is not a valid {kind} ID. The maximum is {LAST_OWNER}.")
    return int(text)


def _number(kind: str, text: str, look: Callable[[], int]) -> int:
    try:
        return look()
    except KeyError:
        raise ValueError(f"this host has no {kind} {text!r}. Create the {kind} first, or specify a numeric ID.") from None


def require_unique_guest_names(nics: list[Nic]) -> None:
    """Compare namespaces by name, for validation without a host. On a host, state.py compares the namespaces themselves."""
    first: dict[tuple[str | None, str], Nic] = {}
    faults = [
        nic.fault("guest_name", f"{nic.guest_name} in {nic.netns} is also used by {other.path}. Choose a unique name, or another netns.")
        for nic in nics if nic.has_port and nic.type == VETH and (other := first.setdefault((nic.netns, nic.guest_name), nic)) is not nic
    ]
    if faults:
        raise InvalidInput(faults)


def _twice(nics: list[Nic], option: str, key: Callable[[Nic], str]) -> list[Fault]:
    first: dict[str, Nic] = {}
    return [
        nic.fault(option, f"{key(nic)} is also used by {first[key(nic)].path}. Each NIC needs a unique {option}.")
        for nic in nics if first.setdefault(key(nic), nic) is not nic
    ]
