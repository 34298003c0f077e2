# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The host's links: reading what is there, and carrying out planned actions, through pyroute2."""

from __future__ import annotations

import errno
import ipaddress
import os
import time
from dataclasses import dataclass
from functools import partial
from typing import Any

from ...errors import OvnError
from .actions import (
    AddFloodDestination,
    AddNetns,
    AddPair,
    AddPortVlan,
    AddTaggedVlans,
    AddTap,
    AddTunnel,
    AddVlan,
    DeleteLink,
    DeleteNetns,
    DeletePortVlan,
    Netns,
    SetGvrp,
    SetLink,
    SetSysctl,
)
from .library import delete_link, dump_interrupted, netns_id, pyroute2

CAP_NET_ADMIN = 12
IFF_UP = 1
IFF_TAP = 2
VLAN_FLAG_GVRP = 2
IP6_TNL_F_IGN_ENCAP_LIMIT = 1
# Of a bridge port's VLAN: frames without a tag are of it, and leave without a tag.
PVID_UNTAGGED = ("pvid", "untagged")
PVID_UNTAGGED_FLAGS = 2 | 4
SYSCTLS = "/proc/sys"
# The kind of the links that Open vSwitch's datapath in the kernel has.
OVS_LINK = "openvswitch"
# Kinds of interfaces that share another link: the kernel gives its frames either to them or to a bridge.
SHARING = ("ipvlan", "ipvtap", "macsec", "macvlan", "macvtap")
# Of netlink(7). pyroute2 raises an error for it up to 0.8 and says nothing since 0.9.
NLM_F_DUMP_INTR = 0x10
# Seconds until it is given up to list them: as long as many containers take to start.
LISTING = 10


class HostError(OvnError):
    """The kernel refused what a task planned."""


class Gone(HostError):
    """The link of which an action speaks is not there any more, nor may be its namespace."""


@dataclass(frozen=True)
class Link:
    """One link as it is. C(peer) is the index of a pair's other end, or of the link below a VLAN interface, C(peer_space)
    the number of its namespace; C(vlan) is a VLAN interface's number; C(filters_vlans) and C(default_pvid) are of a bridge."""

    index: int
    name: str
    kind: str | None
    mtu: int
    up: bool
    address: str | None
    alias: str | None
    master: int | None
    peer: int | None
    peer_space: int | None
    vlan: int | None = None
    gvrp: bool = False
    filters_vlans: bool = False
    default_pvid: int = 0
    queue_length: int = 0
    # Whether there is somebody at the other end: for a TAP, a virtual machine.
    carrier: bool = False
    # A TAP's settings, under the last words of the kernel's names IFLA_TUN_*.
    tun: tuple = ()
    # The largest MTU that it can have; 0 where the kernel sets no bound.
    max_mtu: int = 0

    @property
    def is_pair(self) -> bool:
        return self.kind == "veth"

    @property
    def is_tap(self) -> bool:
        return self.kind == "tun" and dict(self.tun).get("type") == IFF_TAP

    @property
    def is_open(self) -> bool:
        """Whether a virtual machine has this TAP open."""
        return self.carrier or bool(dict(self.tun).get("num_queues"))

    @property
    def is_loopback(self) -> bool:
        return self.kind is None and self.name == "lo"


class Links:
    """The links of one network namespace: the one this process is in, or a named one."""

    def __init__(self, netns: Netns | None = None):
        self.netns = netns
        try:
            self._socket = _socket_in(netns) if netns else pyroute2().IPRoute()
        except OSError as exc:
            where = f"network namespace {netns} ({netns.path})" if netns else "the host's network namespace"
            error = Gone if exc.errno == errno.ENOENT else HostError
            raise error(
                f"cannot enter {where}: {exc.strerror or exc}. "
                "Run the task as root, and check that the path is a valid network namespace."
            ) from exc

    def __enter__(self) -> Links:
        return self

    def __exit__(self, *unused) -> None:
        self._socket.close()

    @property
    def socket(self) -> Any:
        """The pyroute2 socket of this namespace."""
        return self._socket

    def get(self, name: str) -> Link | None:
        """The link of that name."""
        return self._get(ifname=name)

    def at(self, index: int | None) -> Link | None:
        """The link with that number."""
        return self._get(index=index) if index else None

    def names(self) -> list[str]:
        return sorted(link.name for link in self.all())

    def all(self) -> list[Link]:
        """All links, in one reading."""
        return [_link(message) for message in read_listing(self._socket.get_links)]

    def with_alias(self, alias: str) -> list[Link]:
        return sorted((link for link in self.all() if link.alias == alias), key=lambda link: link.name)

    def vlan_over(self, parent: Link, vlan: int) -> Link | None:
        """The VLAN interface of that number over a link, whatever its name."""
        return next((link for link in self.vlans_over(parent) if link.vlan == vlan), None)

    def vlans_over(self, parent: Link) -> list[Link]:
        """The VLAN interfaces over a link."""
        return [link for link in self.all() if link.kind == "vlan" and link.peer == parent.index and link.peer_space is None]

    def sharing(self, link: Link) -> list[Link]:
        """The interfaces of this namespace that share a link."""
        return [each for each in self.all() if each.kind in SHARING and each.peer == link.index and each.peer_space is None]

    def port_vlans(self, link: Link) -> dict[int, bool]:
        """The VLANs of a Linux bridge's port, each with whether it is the one of frames without a tag."""
        found: dict[int, bool] = {}
        for message in read_listing(partial(self._socket.get_vlans, index=link.index)):
            spec = message.get_attr("IFLA_AF_SPEC")
            for info in spec.get_attrs("IFLA_BRIDGE_VLAN_INFO") if spec else []:
                found[info["vid"]] = info["flags"] & PVID_UNTAGGED_FLAGS == PVID_UNTAGGED_FLAGS
        return found

    def carried_vlans(self, names: set[str]) -> set[int]:
        """Return the VLANs of any of these Linux bridges and ports. The kernel always lists all ports, so they are read once."""
        found: set[int] = set()
        for message in read_listing(self._socket.get_vlans):
            spec = message.get_attr("IFLA_AF_SPEC")
            if spec and message.get_attr("IFLA_IFNAME") in names:
                found.update(info["vid"] for info in spec.get_attrs("IFLA_BRIDGE_VLAN_INFO"))
        return found

    def global_addresses(self, link: Link) -> list[str]:
        """The link's addresses that others can reach: not link-local, not loopback."""
        return self._addresses(index=link.index).get(link.index, [])

    def all_global_addresses(self) -> dict[int, list[str]]:
        """The same of all links, by their indices."""
        return self._addresses()

    def _addresses(self, **which: int) -> dict[int, list[str]]:
        found: dict[int, list[str]] = {}
        for message in read_listing(partial(self._socket.get_addr, **which)):
            address = message.get_attr("IFA_LOCAL") or message.get_attr("IFA_ADDRESS")
            if _is_global(address):
                found.setdefault(message["index"], []).append(f"{address}/{message['prefixlen']}")
        return found

    def ports_of(self, bridge: Link) -> list[str]:
        """The names of a Linux bridge's ports."""
        return [link.name for link in self.all() if link.master == bridge.index]

    def space_of(self, netns: Netns) -> int | None:
        """The number under which links of this namespace know that one; none when no link leads there."""
        descriptor = os.open(netns.path, os.O_RDONLY)
        try:
            number = netns_id(self._socket, descriptor)
        finally:
            os.close(descriptor)
        return None if number is None or number < 0 or number == 0xFFFFFFFF else number

    def add_pair(self, pair: AddPair) -> None:
        peer: dict = {"ifname": pair.guest_name, **({"net_ns_fd": pair.netns.path} if pair.netns else {})}
        peer.update({"mtu": pair.guest_mtu} if pair.guest_mtu else {})
        peer.update({"address": pair.hwaddr} if pair.hwaddr else {})
        queue = {"txqlen": pair.queue_length} if pair.queue_length else {}
        mtu = {"mtu": pair.mtu} if pair.mtu else {}
        peer.update(queue)
        self._do(pair, partial(self._socket.link, "add", ifname=pair.name, kind="veth", peer=peer, **mtu, **queue))

    def add_tap(self, tap: AddTap) -> None:
        owner = {"uid": tap.user, "gid": tap.group}
        owner = {name: value for name, value in owner.items() if value is not None}
        flags = {"no_pi": 1, "multi_queue": int(tap.multi_queue)}
        self._do(tap, partial(self._socket.link, "add", ifname=tap.name, kind="tuntap", mode="tap", ifr=flags, **owner), {
            errno.ENOENT: "The kernel has no TAP support loaded. Run modprobe tun.",
            errno.ENODEV: "The kernel has no TAP support loaded. Run modprobe tun."})

    def add_vlan(self, action: AddVlan) -> None:
        flags = {"vlan_flags": [VLAN_FLAG_GVRP, VLAN_FLAG_GVRP]} if action.gvrp else {}
        below = {"link": self._index(action, action.parent), "vlan_id": action.vlan}
        self._do(action, partial(self._socket.link, "add", ifname=action.name, kind="vlan", **below, **flags), {
            errno.EOPNOTSUPP: (
                "The kernel has no VLAN support loaded. "
                "Run modprobe 8021q, and add the module to /etc/modules-load.d to load it at boot."
            )})

    def set_gvrp(self, action: SetGvrp) -> None:
        flags = [VLAN_FLAG_GVRP if action.gvrp else 0, VLAN_FLAG_GVRP]
        self._do(action, partial(self._socket.link, "set", index=self._index(action, action.name), kind="vlan", vlan_flags=flags))

    def add_port_vlan(self, action: AddPortVlan) -> None:
        info = {"vid": action.vlan, "flags": list(PVID_UNTAGGED)}
        self._do(action, partial(self._socket.vlan_filter, "add", index=self._index(action, action.name), vlan_info=info))

    def add_tagged_vlans(self, action: AddTaggedVlans) -> None:
        """Add tagged VLANs to a bridge port."""
        index = self._index(action, action.name)
        for vlan in range(action.first, action.last + 1):
            self._do(action, partial(self._socket.vlan_filter, "add", index=index, vlan_info={"vid": vlan}))

    def add_tunnel(self, action: AddTunnel) -> None:
        """Create a tunnel interface."""
        prefix, module = {"vxlan": ("vxlan", "vxlan"), "gretap": ("gre", "ip_gre"), "ip6gretap": ("ip6gre", "ip6_gre")}[action.kind]
        values: dict[str, object] = {"ttl": action.ttl, "link": self._index(action, action.device) if action.device else None}
        if action.kind == "vxlan":
            version = "6" if ":" in action.remote else ""
            values |= {f"group{version}": action.remote, f"local{version}": action.local, "id": action.vni, "port": action.port}
        else:
            values |= {"remote": action.remote, "local": action.local, "flags": IP6_TNL_F_IGN_ENCAP_LIMIT if prefix == "ip6gre" else None}
        options = {f"{prefix}_{name}": value for name, value in values.items() if value is not None}
        self._do(action, partial(self._socket.link, "add", ifname=action.name, kind=action.kind, **options), {
            errno.EOPNOTSUPP: f"The kernel has no support for this tunnel type loaded. Run modprobe {module}.",
            errno.EEXIST: "Another interface has the same VXLAN ID or GRE endpoints. Find it with ip -details link show."})

    def add_flood_destination(self, action: AddFloodDestination) -> None:
        """Add a remote address to a VXLAN interface."""
        self._do(action, partial(self._socket.fdb, "append", ifindex=self._index(action, action.name), lladdr=action.hwaddr, dst=action.remote))

    def route_interface(self, address: str) -> Link | None:
        """Return the interface through which an address is routed, or None if there is no route."""
        try:
            routes = list(self._socket.route("get", dst=address))
        except pyroute2().NetlinkError:
            return None
        return self.at(routes[0].get_attr("RTA_OIF"))

    def delete_port_vlan(self, action: DeletePortVlan) -> None:
        info = {"vid": action.vlan}
        self._do(action, partial(self._socket.vlan_filter, "del", index=self._index(action, action.name), vlan_info=info))

    def set(self, action: SetLink) -> None:
        index = self._index(action, action.name)
        values = {"ifname": action.new_name, "address": action.address, "mtu": action.mtu, "ifalias": action.alias,
                  "txqlen": action.queue_length}
        values = {name: value for name, value in values.items() if value is not None}
        if action.master is not None:
            values["master"] = self._index(action, action.master) if action.master else 0
        if action.up is not None:
            values["state"] = "up" if action.up else "down"
        self._do(action, partial(self._socket.link, "set", index=index, **values))

    def delete(self, action: DeleteLink) -> None:
        link = self.get(action.name)
        if link:
            self._do(action, partial(self._delete, link.index))

    def _delete(self, index: int) -> None:
        """A link whose namespace is being removed may go by itself meanwhile."""
        try:
            delete_link(self._socket, index)
        except pyroute2().NetlinkError as exc:
            if exc.args[0] != errno.ENODEV:
                raise

    def _get(self, **which) -> Link | None:
        try:
            messages = list(self._socket.link("get", **which))
        except pyroute2().NetlinkError as exc:
            if exc.args[0] in (errno.ENODEV, errno.ENOENT):
                return None
            raise
        return _link(messages[0]) if messages else None

    def _index(self, action, name: str) -> int:
        link = self.get(name)
        if link is None:
            raise Gone(f"{action.command()!r} failed: interface {name} was deleted while the task was running. Run the task again.")
        return link.index

    def _do(self, action, call, remedies: dict[int, str] | None = None) -> None:
        try:
            call()
        except (pyroute2().NetlinkError, OSError) as exc:
            raise refusal(action, exc, remedies) from exc


def refusal(action, error: Exception, remedies: dict[int, str] | None = None) -> HostError:
    """C(error) has a number and its words, as OSError does; C(remedies) are by that number."""
    remedy = {errno.EPERM: "Run the task with become: true.", **(remedies or {})}.get(error.args[0])
    return HostError(f"the kernel refused {action.command()!r}: {error.args[-1]}.{f' {remedy}' if remedy else ''}")


def may_change_links() -> bool:
    """Whether this process has the capability for it. Where that cannot be read, it is taken to."""
    try:
        with open("/proc/self/status", "rb") as file:
            return all(int(line.split()[1], 16) >> CAP_NET_ADMIN & 1 for line in file if line.startswith(b"CapEff:"))
    except OSError:
        return True


def read_listing(read) -> list:
    """What the kernel lists, again while it says that links changed below its listing: such a one may lack some."""
    end = time.monotonic() + LISTING
    while time.monotonic() < end:
        try:
            messages = list(read())
        except dump_interrupted():
            continue
        if not any(message["header"]["flags"] & NLM_F_DUMP_INTR for message in messages):
            return messages
    raise HostError(
        f"could not list the network interfaces within {LISTING} s, because interfaces are constantly being created or deleted. "
        "Run the task again when the host is less busy."
    )


def read_sysctl(family: str, link: str, key: str) -> str | None:
    """The value of a setting, none when the kernel has no such protocol or link."""
    try:
        with open(f"{SYSCTLS}/net/{family}/conf/{link}/{key}", encoding="ascii") as file:
            return file.read().strip()
    except OSError:
        return None


def write_sysctl(action: SetSysctl) -> None:
    """A kernel without that protocol (ipv6.disable=1) has no such setting, and needs none."""
    path = f"{SYSCTLS}/{action.name}"
    if not os.path.isdir(f"{SYSCTLS}/net/{action.family}/conf"):
        return
    try:
        with open(path, "w", encoding="ascii") as file:
            file.write(action.value)
    except FileNotFoundError as exc:
        raise Gone(f"cannot write {path}: interface {action.link} was deleted while the task was running. Run the task again.") from exc
    except OSError as exc:
        raise HostError(f"cannot write {path}: {exc.strerror}.") from exc


def _socket_in(netns: Netns):
    """A socket belongs to the namespace in which it is made, wherever its process goes from there."""
    spaces = pyroute2().netns
    spaces.pushns()
    try:
        spaces.setns(netns.path, flags=0)
        return pyroute2().IPRoute()
    finally:
        spaces.popns()


def named_netns(name: str) -> Netns:
    """What C(ip netns) knows by this name, or would when it is made."""
    return Netns(name, f"/run/netns/{name}", ("ip", "netns", "exec", name))


def add_netns(action: AddNetns) -> None:
    _with_netns(action, pyroute2().netns.create)


def delete_netns(action: DeleteNetns) -> None:
    _with_netns(action, pyroute2().netns.remove)


def _with_netns(action: AddNetns | DeleteNetns, work) -> None:
    try:
        work(str(action.netns))
    except OSError as exc:
        raise HostError(f"{action.command()!r} failed: {exc.args[-1]}.") from exc


def find_netns(text: str) -> Netns | None:
    """The namespace named so by C(ip netns), the one of that process, or the one that file stands for."""
    prefix: tuple[str, ...]
    if "/" in text:
        path, prefix = text, ("nsenter", f"--net={text}", "--")
    elif os.path.exists(named_netns(text).path):
        return named_netns(text)
    elif text.isdigit():
        path, prefix = f"/proc/{text}/ns/net", ("nsenter", "-t", text, "-n", "--")
    else:
        return None
    return Netns(text, path, prefix) if os.path.isfile(path) else None


def _link(message) -> Link:
    return Link(
        index=message["index"],
        name=message.get_attr("IFLA_IFNAME"),
        kind=message.get_nested("IFLA_LINKINFO", "IFLA_INFO_KIND"),
        mtu=message.get_attr("IFLA_MTU"),
        up=bool(message["flags"] & IFF_UP),
        address=message.get_attr("IFLA_ADDRESS"),
        alias=message.get_attr("IFLA_IFALIAS"),
        master=message.get_attr("IFLA_MASTER"),
        peer=message.get_attr("IFLA_LINK"),
        peer_space=message.get_attr("IFLA_LINK_NETNSID"),
        vlan=_of_kind(message, "vlan", "IFLA_VLAN_ID"),
        gvrp=bool((_of_kind(message, "vlan", "IFLA_VLAN_FLAGS") or {"flags": 0})["flags"] & VLAN_FLAG_GVRP),
        filters_vlans=bool(_of_kind(message, "bridge", "IFLA_BR_VLAN_FILTERING")),
        default_pvid=_of_kind(message, "bridge", "IFLA_BR_VLAN_DEFAULT_PVID") or 0,
        queue_length=message.get_attr("IFLA_TXQLEN") or 0,
        carrier=bool(message.get_attr("IFLA_CARRIER")),
        tun=_tun(message),
        max_mtu=message.get_attr("IFLA_MAX_MTU") or 0,
    )


def _tun(message) -> tuple:
    if message.get_nested("IFLA_LINKINFO", "IFLA_INFO_KIND") != "tun":
        return ()
    data = message.get_nested("IFLA_LINKINFO", "IFLA_INFO_DATA")
    return tuple((name[len("IFLA_TUN_"):].lower(), value) for name, value in data["attrs"]) if data else ()


def _of_kind(message, kind: str, name: str):
    """What only links of one kind have."""
    if message.get_nested("IFLA_LINKINFO", "IFLA_INFO_KIND") != kind:
        return None
    return message.get_nested("IFLA_LINKINFO", "IFLA_INFO_DATA", name)


def _is_global(address: str) -> bool:
    parsed = ipaddress.ip_address(address)
    return not (parsed.is_link_local or parsed.is_loopback or parsed.is_multicast or parsed.is_unspecified)
