# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The remote network driver for Docker: an HTTP server on the socket that systemd passes to it.

In a pool, Docker chooses an address, and the driver lends the NIC that has it. Other NICs are matched by name, which is harder:
Docker asks for the addresses in CreateEndpoint, but the container can be identified only in the following request, Join. If the first
request selects a NIC, or only one NIC is possible, Docker configures the interface. Otherwise the driver does so when Docker has moved it.
"""

from __future__ import annotations

import json
import os
import socket
import struct
import sys
import threading
from collections.abc import Callable, Iterator
from contextlib import suppress
from dataclasses import dataclass, field
from http.server import BaseHTTPRequestHandler
from pathlib import Path
from socketserver import ThreadingUnixStreamServer
from typing import Any, NamedTuple

from ...errors import OvnError
from ...host.containers.interfaces import create_interface, delete_interface, is_in_use, own_namespace
from ...host.containers.records import DOCKER, NO_PORTS, ContainerNic, DriverError, NicInUse, find_nic, find_pool_nic, read_nics
from ...system.files import create_directory, write_file
from .docker_endpoint import Attachment, log, sandbox_path
from .docker_state import Container, container_name, read_containers
from .routing import default_nic, is_outranked

Message = dict[str, Any]
# One file per Docker network ID, with the name of the network. Only CreateNetwork receives both.
NETWORKS = Path("/var/lib/overlay-ovn-docker")
SYSTEMD_SOCKET = 3
NEXT_HOP, CONNECTED = 0, 1
PORTS = "com.docker.network.portmap"
CONSTANT_REPLIES: dict[str, Message] = {
    "Activate": {"Implements": ["NetworkDriver"]},
    "GetCapabilities": {"Scope": "local", "ConnectivityScope": "global"},
    **{method: {} for method in ("DiscoverNew", "DiscoverDelete")},
}


class Endpoint(NamedTuple):
    """What CreateEndpoint decided. `nic` is the NIC whose addresses Docker has, and `selected` whether the user chose it."""

    nic: ContainerNic | None
    selected: bool
    copied_hwaddr: str = ""


@dataclass
class Driver:
    """The requests of the driver API. `root` is Docker's data directory, and `daemon` the process that sent the last request."""

    root: Path
    daemon: int = field(default_factory=os.getpid)
    attachments: dict[str, Attachment] = field(default_factory=dict)
    endpoints: dict[str, Endpoint] = field(default_factory=dict)

    def answer(self, method: str, request: Message) -> Message | None:
        """Return the reply to a request, or None if the method is not implemented."""
        handlers: dict[str, Callable[[Message], Message]] = {
            "CreateNetwork": _create_network,
            "DeleteNetwork": _delete_network,
            "CreateEndpoint": self._create_endpoint,
            "Join": self._join,
            "DeleteEndpoint": self._delete_endpoint,
            "Leave": self._leave,
            # Docker sends these when a container has joined a network, and when its default route moves to or from an endpoint.
            **dict.fromkeys(("EndpointOperInfo", "ProgramExternalConnectivity", "RevokeExternalConnectivity"), self._configure),
        }
        try:
            return handlers[method](request) if method in handlers else CONSTANT_REPLIES.get(method)
        except (OSError, OvnError) as exc:
            log(f"{method} failed: {exc}")
            return {"Err": str(exc).rstrip(".")}

    def _create_endpoint(self, request: Message) -> Message:
        network, options = _network_name(request), request.get("Options") or {}
        instance, hwaddr = options.get("instance", ""), (request.get("Interface") or {}).get("MacAddress", "")
        if address := (request.get("Interface") or {}).get("Address"):
            lent = find_pool_nic(read_nics(DOCKER, network), address.partition("/")[0], hwaddr)
            self.endpoints[request["EndpointID"]] = Endpoint(lent, True, "" if hwaddr == lent.hwaddr else hwaddr)
            return {"Interface": {"AddressIPv6": lent.address(6), "MacAddress": "" if hwaddr else lent.hwaddr}}
        # The container's project is not known yet. Join checks it.
        project = next((each.compose_project for each in read_nics(DOCKER, network) if each.instance == instance), "") if instance else ""
        nic = find_nic(DOCKER, network, [instance], hwaddr, project) if instance or hwaddr else self._only_candidate(network)
        self.endpoints[request["EndpointID"]] = Endpoint(nic, bool(instance or hwaddr))
        return (
            {"Interface": {"Address": nic.address(4), "AddressIPv6": nic.address(6), "MacAddress": "" if hwaddr else nic.hwaddr}}
            if nic
            else {}
        )

    def _containers(self) -> Iterator[Container]:
        return read_containers(self.root, {path.name: path.read_text(encoding="utf-8") for path in NETWORKS.glob("[!.]*")})

    def _only_candidate(self, network: str) -> ContainerNic | None:
        """Return the only free NIC whose container exists."""
        containers = list(self._containers())
        nics = [nic for nic in read_nics(DOCKER, network) if any(each.wants(nic) for each in containers)]
        free = (nic for nic in nics if len(nics) == 1 or not is_in_use(nic))
        first = next(free, None)
        return None if next(free, None) else first

    def _join(self, request: Message) -> Message:
        network, endpoint = _network_name(request), self.endpoints.get(request["EndpointID"])
        if endpoint is None:
            raise DriverError("the OVN network driver was restarted. Start the container again.")
        # CreateEndpoint lacks the ports if the container has already joined a bridge network.
        publishes = bool((request.get("Options") or {}).get(PORTS))
        if endpoint.nic and endpoint.nic.pool:
            return self._join_pool(request, endpoint.nic, publishes)
        if publishes:
            raise DriverError(NO_PORTS)
        nic, container = self._identify(request, network, endpoint)
        self._lend(nic, request)
        if endpoint.nic not in (None, nic):
            raise DriverError(f"{nic} changed while the container was starting. Start the container again.")
        networks = container.networks if container else {}
        nics = sorted(
            (each for each in read_nics(DOCKER) if each.instance == nic.instance and each.network in (network, *networks)),
            key=lambda each: (each.isolated, each.order),
        )
        if container and network in networks:  # a running container that is being connected keeps its DNS settings
            container.set_resolvers(nics)
        candidates = [each for each in nics if not is_outranked(each, networks)]
        # Docker disables IPv6 on an interface without an address.
        gateways = [version for version in ((4, 6) if endpoint.nic else (4,)) if default_nic(candidates, version) == nic]
        return {**self._attach(request, nic, container, gateways), "DisableGatewayService": True}

    def _join_pool(self, request: Message, nic: ContainerNic, publishes: bool) -> Message:
        if publishes and not nic.allow_published_ports:
            raise DriverError(
                f"pool {nic.pool} does not allow -p, -P or 'ports', because such connections bypass its ACLs. Publish the port with "
                "ovn_network_forwards, or set allow_published_ports: true in ovn_container_pools."
            )
        create_interface(nic, _interface_name(request), own_namespace())
        # Docker publishes ports on the network that has the gateway. If there is none, its gateway service adds docker_gwbridge.
        return {**self._attach(request, nic, None, [] if publishes or nic.isolated else [4, 6]), "DisableGatewayService": not publishes}

    def _identify(self, request: Message, network: str, endpoint: Endpoint) -> tuple[ContainerNic, Container | None]:
        """Return the NIC and the container of a Join request."""
        name = container_name(self.root, request["EndpointID"])
        container = next((each for each in self._containers() if each.name == name), None)
        if endpoint.nic and endpoint.selected:
            if endpoint.nic.compose_project not in ("", container and container.project):
                raise DriverError(f"{endpoint.nic} is reserved for the Compose project {endpoint.nic.compose_project}. Select another NIC.")
            return endpoint.nic, container
        if not container:
            raise DriverError(f"cannot identify the container in {self.root}. Use --network name={network},driver-opt=instance=NAME.")
        return find_nic(DOCKER, network, container.names(network), project=container.project), container

    def _lend(self, nic: ContainerNic, request: Message) -> None:
        """Create the interface. Docker calls DeleteEndpoint after any later error."""
        try:
            create_interface(nic, _interface_name(request), own_namespace())
        except NicInUse as exc:
            holder = next((each for each in self._containers() if each.running and nic.network in each.networks and each.wants(nic)), None)
            if not holder:
                raise
            raise NicInUse(
                f"{nic} is already in use by the container {holder.name}. Stop it, or declare a separate instance for this one."
            ) from exc

    def _attach(self, request: Message, nic: ContainerNic, container: Container | None, gateways: list[int]) -> Message:
        """Start waiting for the interface, and return the reply to Join with the gateways of these IP versions."""
        netns, addressed = sandbox_path(self.daemon, request["SandboxKey"]), bool(self.endpoints[request["EndpointID"]].nic)
        # Docker fails on a duplicate route, and accepts a gateway for an interface without an address only with a route to it.
        taken = {to for each in list(self.attachments.values()) if each.netns == netns and not each.left for to, _via in each.routes}
        routes = nic.specific_routes if addressed else [(f"{nic.gateway(4)}/32", None)] if gateways else []
        attachment = Attachment(
            nic,
            _interface_name(request),
            netns,
            addressed,
            container,
            [each for each in routes if each[0] not in taken],
            has_gateway=4 in gateways and bool(nic.gateway(4)),
            copied_hwaddr=self.endpoints[request["EndpointID"]].copied_hwaddr,
        )
        self.attachments[request["EndpointID"]] = attachment
        threading.Thread(
            target=attachment.configure_when_moved, args=(os.path.exists(netns), lambda: self._others(attachment)), daemon=True
        ).start()
        return {
            "InterfaceName": {"SrcName": attachment.interface, "DstPrefix": "eth"},
            "StaticRoutes": [
                {"Destination": to, "RouteType": NEXT_HOP if via else CONNECTED, "NextHop": via or ""} for to, via in attachment.routes
            ],
            **{key: nic.gateway(version) for version, key in ((4, "Gateway"), (6, "GatewayIPv6")) if version in gateways},
        }

    def _others(self, attachment: Attachment) -> list[Attachment]:
        """Return the other configured NICs of the same container."""
        return [
            each
            for each in list(self.attachments.values())
            if each.netns == attachment.netns and each.configured and each is not attachment
        ]

    def _configure(self, request: Message) -> Message:
        if attachment := self.attachments.get(request["EndpointID"]):
            attachment.configure()
        return {}

    def _leave(self, request: Message) -> Message:
        if attachment := self.attachments.get(request["EndpointID"]):
            attachment.left = True
        return {}

    def _delete_endpoint(self, request: Message) -> Message:
        self._leave(request)
        self.endpoints.pop(request["EndpointID"], None)
        delete_interface(_interface_name(request), own_namespace())
        if attachment := self.attachments.pop(request["EndpointID"], None):
            for each in self._others(attachment):
                each.configure()
        return {}


def _create_network(request: Message) -> Message:
    options = (request.get("Options") or {}).get("com.docker.network.generic") or {}
    name = options.get("network")
    if not name or ("pool" in options) != any(each["AddressSpace"] != "null" for each in request.get("IPv4Data") or ()):
        raise DriverError("the overlay.ovn.site playbook creates OVN networks. In Compose, declare the network with external: true.")
    create_directory(NETWORKS, 0o700)
    write_file(_network_file(request), name, 0o644)
    return {}


def _delete_network(request: Message) -> Message:
    _network_file(request).unlink(missing_ok=True)
    return {}


def _network_file(request: Message) -> Path:
    return NETWORKS / os.path.basename(request["NetworkID"])


def _network_name(request: Message) -> str:
    with suppress(FileNotFoundError):
        return _network_file(request).read_text(encoding="utf-8")
    raise DriverError(f"{_network_file(request)} is missing. Run the overlay.ovn.site playbook to repair it.")


def _interface_name(request: Message) -> str:
    """Return the name that an endpoint's interface has while it is on the host."""
    return f"ovc{request['EndpointID'][:12]}"


def main() -> None:
    """Serve Docker, whose data directory is the only argument."""
    driver = Driver(Path(sys.argv[1]))

    class Handler(BaseHTTPRequestHandler):
        def do_POST(self) -> None:
            body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
            driver.daemon = struct.unpack("i", self.connection.getsockopt(socket.SOL_SOCKET, socket.SO_PEERCRED, 4))[0]
            reply = driver.answer(self.path.rpartition(".")[2], json.loads(body or "{}"))
            self.send_response_only(404 if reply is None else 200)
            self.end_headers()
            with suppress(BrokenPipeError):
                self.wfile.write(json.dumps(reply).encode())

    server = ThreadingUnixStreamServer("", Handler, bind_and_activate=False)
    server.socket = socket.socket(fileno=SYSTEMD_SOCKET)
    server.serve_forever()
