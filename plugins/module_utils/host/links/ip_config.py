# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Read, plan and change the IP addresses and routes of an interface."""

from __future__ import annotations

import errno
import ipaddress
import shlex
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass, replace
from functools import partial
from socket import AF_INET, AF_INET6
from typing import Any, NamedTuple

from .actions import Netns, Step
from .library import RTM_DELADDR, RTM_DELROUTE, delete_command, pyroute2
from .links import Gone, Link, Links, read_listing, refusal

# From linux/if_addr.h and linux/rtnetlink.h.
IFA_F_NODAD, IFA_F_PERMANENT = 0x02, 0x80
RT_SCOPE_UNIVERSE, RT_SCOPE_LINK = 0, 253
RT_TABLE_MAIN = 254
METRIC = 100


class Route(NamedTuple):
    """A route. Without `via`, the destination is on the link."""

    to: str
    via: str | None = None
    metric: int = METRIC

    def __str__(self) -> str:
        return f"{self.to}{f' via {self.via}' if self.via else ''} metric {self.metric}"


@dataclass(frozen=True)
class IpConfig:
    """Addresses in CIDR notation, and routes in an order in which they can be added."""

    addresses: tuple[str, ...] = ()
    routes: tuple[Route, ...] = ()

    @classmethod
    def from_record(cls, record: Mapping[str, Any]) -> IpConfig:
        return cls(tuple(record.get("addresses", ())), tuple(Route(**route) for route in record.get("routes", ())))

    def to_record(self) -> dict[str, Any]:
        return {"addresses": list(self.addresses), "routes": [route._asdict() for route in self.routes]}

    def actions(self, device: str, netns: Netns | None = None) -> tuple[SetAddress | SetRoute, ...]:
        """Return the idempotent actions that apply this configuration."""
        return (*(SetAddress(device, netns, each) for each in self.addresses), *(SetRoute(device, netns, each) for each in self.routes))


@dataclass(frozen=True)
class SetAddress:
    """Add or delete an address. IPv6 addresses skip duplicate address detection, so that they are usable at once."""

    device: str
    netns: Netns | None
    address: str
    present: bool = True

    def __str__(self) -> str:
        return f"address {self.address}"

    def command(self) -> str:
        return _command(self, "address", self.address, *(["nodad"] if self.present and ":" in self.address else []))

    def perform(self, links: Links) -> None:
        address, _slash, length = self.address.partition("/")
        with _request(self, links) as index:
            links.socket.addr(
                "replace" if self.present else delete_command(links.socket, RTM_DELADDR),
                index=index,
                address=address,
                prefixlen=int(length),
                **({"flags": IFA_F_NODAD} if ":" in address else {}),
            )


@dataclass(frozen=True)
class SetRoute:
    """Add or delete a route in the main table."""

    device: str
    netns: Netns | None
    route: Route
    present: bool = True

    def __str__(self) -> str:
        return f"route {self.route}"

    def command(self) -> str:
        return _command(self, "route", *str(self.route).split(), "proto", "static")

    def perform(self, links: Links) -> None:
        to, via, metric = self.route
        with _request(self, links) as index:
            links.socket.route(
                "replace" if self.present else delete_command(links.socket, RTM_DELROUTE),
                family=AF_INET6 if ":" in to else AF_INET,
                dst=to,
                oif=index,
                priority=metric,
                scope=RT_SCOPE_UNIVERSE if via else RT_SCOPE_LINK,
                **({"gateway": via} if via else {}),
            )


def _command(action: SetAddress | SetRoute, kind: str, *words: str) -> str:
    prefix = ["-n", str(action.netns)] if action.netns else []
    return shlex.join(["ip", *prefix, kind, "replace" if action.present else "delete", *words, "dev", action.device])


@contextmanager
def _request(action: SetAddress | SetRoute, links: Links) -> Iterator[int]:
    """Yield the index of the action's interface, and convert netlink errors. Deleting what does not exist is not an error."""
    link = links.get(action.device)
    if link is None:
        raise Gone(f"{action.command()!r} failed, because the interface {action.device} does not exist.")
    try:
        yield link.index
    except pyroute2().NetlinkError as exc:
        if action.present or exc.args[0] not in (errno.ESRCH, errno.EADDRNOTAVAIL):
            raise refusal(action, exc) from exc


def read_ip_config(links: Links, link: Link, with_routes: bool = True) -> IpConfig:
    """Return the permanent addresses and the routes of an interface."""
    addresses = [
        f"{message.get_attr('IFA_ADDRESS')}/{message['prefixlen']}"
        for message in read_listing(partial(links.socket.get_addr, index=link.index))
        if message["flags"] & IFA_F_PERMANENT
    ]
    routes = [
        Route(
            str(ipaddress.ip_network((message.get_attr("RTA_DST") or anywhere, message["dst_len"]))),
            message.get_attr("RTA_GATEWAY"),
            message.get_attr("RTA_PRIORITY") or 0,
        )
        for family, anywhere in ((AF_INET, "0.0.0.0"), (AF_INET6, "::"))
        if with_routes
        for message in read_listing(partial(links.socket.get_routes, family=family))
        if (message["family"], message["table"], message.get_attr("RTA_OIF")) == (family, RT_TABLE_MAIN, link.index)
    ]
    return IpConfig(tuple(addresses), tuple(routes))


def ip_steps(device: str, netns: Netns | None, *, current: IpConfig, applied: IpConfig, desired: IpConfig) -> list[Step]:
    """Return the step that adds what is missing of `desired`, and deletes the rest of what an earlier run `applied`."""
    existing, wanted = current.actions(device, netns), desired.actions(device, netns)
    owned = [each for each in applied.actions(device, netns) if each in existing]
    obsolete = [each for each in owned if each not in wanted]
    missing = [each for each in wanted if each not in existing]
    if not obsolete and not missing:
        return []
    # When an address is deleted, the kernel also deletes the routes that depend on it.
    actions = (*(replace(each, present=False) for each in reversed(obsolete)), *(wanted if obsolete else missing))
    undo = (*(replace(each, present=False) for each in reversed(missing)), *owned)
    before, after = ({"ip": [str(each) for each in items]} if items else {} for items in (owned, wanted))
    return [Step(f"addresses of {device}{f' in {netns}' if netns else ''}", before, after, actions, undo)]
