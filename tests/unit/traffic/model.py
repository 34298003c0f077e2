# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the manual promises for NAT, forwards and load balancers. It shares no code with the collection."""

from __future__ import annotations

from dataclasses import dataclass, field
from ipaddress import ip_address, ip_interface
from typing import NamedTuple

from ...support.fabric import OUTSIDE

# Addresses of the outside host that are reached through the default route.
REMOTE = {4: "198.18.200.1", 6: "fd42:200::1"}


class Request(NamedTuple):
    """Requests with the same `stream` name use one socket."""

    sender: str
    protocol: str
    address: str
    port: int
    stream: str = ""

    @property
    def version(self) -> int:
        return ip_address(self.address).version


def numbers(text: object) -> list[int]:
    """Expand a list of ports and port ranges."""
    return [port for part in str(text).split(",") for port in range(int(part.split("-")[0]), int(part.split("-")[-1]) + 1)]


@dataclass
class Model:
    """The applied resources, with the addresses that were allocated to networks and NICs."""

    uplinks: dict[str, dict] = field(default_factory=dict)
    networks: dict[str, dict] = field(default_factory=dict)
    nics: dict[str, dict] = field(default_factory=dict)
    listeners: dict[str, dict] = field(default_factory=dict)
    peers: set[frozenset[str]] = field(default_factory=set)
    # The instances and ports whose service is stopped.
    stopped: set[tuple[str, int]] = field(default_factory=set)

    def answers(self, request: Request) -> set[str]:
        """Return the valid answers, "RECEIVER PORT SOURCE", unless an ACL blocks the request."""
        return {
            f"{name} {port} {source}" for name, port in self.receivers(request) - self.stopped for source in self._sources(request, name)
        }

    def is_filtered(self, request: Request) -> bool:
        """Return whether an ACL applies to the sender or to a receiver."""
        nics = filter(None, map(self.nics.get, (request.sender, *(name for name, _port in self.receivers(request)))))
        return any(nic.get("security_acls") or self.networks[nic["network"]].get("security_acls") for nic in nics)

    def is_unreliable(self, request: Request) -> bool:
        """Return whether the sender connects to its own port of a forward that has another default target, a documented limitation."""
        mapped, default = ({name for name, _port in self.receivers(each)} for each in (request, request._replace(port=0)))
        return bool(default) and request.sender in mapped - default

    def owner(self, address: str) -> str:
        return next((name for name, nic in self.nics.items() if address in (nic["ipv4_address"], nic["ipv6_address"])), OUTSIDE)

    def receivers(self, request: Request) -> set[tuple[str, int]]:
        listener = self.listeners.get(request.address)
        if not listener:
            return {(self.owner(request.address), request.port)}
        for mapping in listener.get("ports", ()):
            if mapping["protocol"] == request.protocol and request.port in numbers(mapping["listen_port"]):
                pools = [pool for pool in listener.get("pools", ()) if pool["name"] == mapping.get("target_pool")]
                backends = [each for each in listener.get("backends", ()) if each["name"] in mapping.get("target_backend", ())]
                members = [(member, pool["target_port"]) for pool in pools for member in pool["instances"]]
                return {(member if isinstance(member, str) else member["name"], port) for member, port in members} or {
                    (self._target(each), int(each.get("target_port", request.port))) for each in backends or [mapping]
                }
        return {(self._target(listener), request.port)} if listener.keys() & {"target_instance", "target_address"} else set()

    def _target(self, options: dict) -> str:
        return options.get("target_instance") or self.owner(options["target_address"])

    def _sources(self, request: Request, receiver: str) -> list[str]:
        """Return the source address that the receiver sees, or nothing if there is no path."""
        ip, sender, target = f"ipv{request.version}", self.nics.get(request.sender), self.nics.get(receiver)
        if sender is target:
            return [request.address]
        here, there = (self.networks[nic["network"]] if nic else {} for nic in (sender, target))
        is_inside = bool(target) and ip_address(request.address) in ip_interface(there[f"{ip}_address"]).network
        if sender and (here is there or is_inside and frozenset((here["name"], there["name"])) in self.peers):
            return [sender[f"{ip}_address"]]
        # The router drops packets from the uplink to a NAT subnet. With allow_direct_routing, the outside host has no route to it.
        if is_inside and there.get(f"{ip}_nat") or not all(each[f"uplink_{ip}_address"] for each in (here, there) if each):
            return []
        if not sender:
            return [REMOTE[request.version]]
        shared = here.get(f"{ip}_nat_address") or here[f"uplink_{ip}_address"] if here.get(f"{ip}_nat") else sender[f"{ip}_address"]
        return [sender.get(f"{ip}_address_external") or shared]
