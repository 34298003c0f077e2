# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The remote network driver for Docker: an HTTP server on the socket that systemd passes to it.

Docker asks for the addresses in CreateEndpoint, but the container can be identified only in the following request, Join. If the first
request selects a NIC, or only one NIC is possible, Docker configures the interface. Otherwise the driver does so when Docker has moved it.
"""

from __future__ import annotations

import json
import os
import socket
import sys
import threading
import time
from collections.abc import Callable, Iterator
from contextlib import suppress
from dataclasses import dataclass, field
from http.server import BaseHTTPRequestHandler
from pathlib import Path
from socketserver import ThreadingUnixStreamServer
from typing import Any, NamedTuple

from ..errors import OvnError
from ..system.files import create_directory, write_file
from .docker_state import Container, container_name, read_containers
from .interfaces import configure_interface, create_interface, delete_interface, is_in_use, own_namespace, read_interface
from .records import DOCKER, NO_PORTS, ContainerNic, DriverError, find_nic, read_nics

Message = dict[str, Any]
# One file per Docker network ID, with the name of the network. Only CreateNetwork receives both.
NETWORKS = Path("/var/lib/overlay-ovn-docker")
SYSTEMD_SOCKET = 3
NEXT_HOP, CONNECTED = 0, 1
START_SECONDS, POLL_SECONDS = 300, 0.002
# Docker rewrites the hosts file shortly after it has moved the interfaces.
HOSTS_DELAYS = (0, *[0.01] * 50, *[0.5] * 10)
CONSTANT_REPLIES: dict[str, Message] = {
    "Activate": {"Implements": ["NetworkDriver"]},
    "GetCapabilities": {"Scope": "local", "ConnectivityScope": "global"},
    **{method: {} for method in ("EndpointOperInfo", "Leave", "DiscoverNew", "DiscoverDelete")},
}


class Endpoint(NamedTuple):
    """What CreateEndpoint decided. `nic` is the NIC whose addresses Docker has, and `selected` whether the user chose it."""

    nic: ContainerNic | None
    selected: bool


@dataclass
class Driver:
    """The requests of the driver API. `root` is Docker's data directory."""

    root: Path
    endpoints: dict[str, Endpoint] = field(default_factory=dict)

    def answer(self, method: str, request: Message) -> Message | None:
        """Return the reply to a request, or None if the method is not implemented."""
        handlers: dict[str, Callable[[Message], Message]] = {
            "CreateNetwork": _create_network, "DeleteNetwork": _delete_network,
            "CreateEndpoint": self._create_endpoint, "Join": self._join, "DeleteEndpoint": self._delete_endpoint,
        }
        try:
            return handlers[method](request) if method in handlers else CONSTANT_REPLIES.get(method)
        except (OSError, OvnError) as exc:
            return {"Err": str(exc).rstrip(".")}

    def _create_endpoint(self, request: Message) -> Message:
        network, options = _network_name(request), request.get("Options") or {}
        if options.get("com.docker.network.portmap"):
            raise DriverError(NO_PORTS)
        instance, hwaddr = options.get("instance", ""), (request.get("Interface") or {}).get("MacAddress", "")
        nic = find_nic(DOCKER, network, [instance], hwaddr) if instance or hwaddr else self._only_candidate(network)
        self.endpoints[request["EndpointID"]] = Endpoint(nic, bool(instance or hwaddr))
        return {"Interface": {"Address": nic.address(4), "AddressIPv6": nic.address(6), "MacAddress": "" if hwaddr else nic.hwaddr}} if nic else {}

    def _containers(self) -> Iterator[Container]:
        return read_containers(self.root, {path.name: path.read_text(encoding="utf-8") for path in NETWORKS.glob("[!.]*")})

    def _only_candidate(self, network: str) -> ContainerNic | None:
        """Return the only free NIC whose container exists."""
        names = {name for container in self._containers() for name in container.names(network)}
        nics = [nic for nic in read_nics(DOCKER, network) if nic.instance in names]
        free = (nic for nic in nics if len(nics) == 1 or not is_in_use(nic))
        first = next(free, None)
        return None if next(free, None) else first

    def _join(self, request: Message) -> Message:
        network, endpoint = _network_name(request), self.endpoints.get(request["EndpointID"])
        if endpoint is None:
            raise DriverError("the OVN network driver was restarted. Start the container again.")
        name = container_name(self.root, request["EndpointID"])
        container = next((each for each in self._containers() if each.name == name), None)
        if endpoint.nic and endpoint.selected:
            nic = endpoint.nic
        elif container:
            nic = find_nic(DOCKER, network, container.names(network))
        else:
            raise DriverError(f"cannot identify the container in {self.root}. Use --network name={network},driver-opt=instance=NAME.")
        # Docker calls DeleteEndpoint after any error.
        create_interface(nic, _interface_name(request), own_namespace())
        if endpoint.nic not in (None, nic):
            raise DriverError(f"{nic} changed while the container was starting. Start the container again.")
        if container and network in container.networks:  # a running container that is being connected keeps its DNS settings
            container.set_resolvers([each for each in read_nics(DOCKER) if each.instance == nic.instance and each.network in container.networks])
        reply = {"InterfaceName": {"SrcName": _interface_name(request), "DstPrefix": "eth"}, "DisableGatewayService": True}
        if endpoint.nic is None:
            threading.Thread(target=self._configure_when_moved, args=(request, nic, container), daemon=True).start()
            return reply
        routes = [{"Destination": to, "RouteType": NEXT_HOP if via else CONNECTED, "NextHop": via or ""}
                  for to, via in nic.routes if not (via and to.endswith("/0"))]
        return {**reply, "Gateway": nic.gateway(4), "GatewayIPv6": nic.gateway(6), "StaticRoutes": routes}

    def _configure_when_moved(self, request: Message, nic: ContainerNic, container: Container) -> None:
        deadline, netns = time.monotonic() + START_SECONDS, request["SandboxKey"]
        while request["EndpointID"] in self.endpoints and time.monotonic() < deadline:
            if not _is_on_host(_interface_name(request)) and (interface := read_interface(nic, netns)):
                configure_interface(nic, interface["ifname"], netns)
                for delay in HOSTS_DELAYS:
                    time.sleep(delay)
                    container.add_hostname(nic)
                return
            time.sleep(POLL_SECONDS)

    def _delete_endpoint(self, request: Message) -> Message:
        self.endpoints.pop(request["EndpointID"], None)
        delete_interface(_interface_name(request), own_namespace())
        return {}


def _create_network(request: Message) -> Message:
    name = ((request.get("Options") or {}).get("com.docker.network.generic") or {}).get("network")
    if not name or any(pool["AddressSpace"] != "null" for pool in request.get("IPv4Data") or ()):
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


def _is_on_host(name: str) -> bool:
    with suppress(OSError):
        return bool(socket.if_nametoindex(name))
    return False


def main() -> None:
    """Serve Docker, whose data directory is the only argument."""
    driver = Driver(Path(sys.argv[1]))

    class Handler(BaseHTTPRequestHandler):
        def do_POST(self) -> None:
            body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
            reply = driver.answer(self.path.rpartition(".")[2], json.loads(body or "{}"))
            self.send_response_only(404 if reply is None else 200)
            self.end_headers()
            with suppress(BrokenPipeError):
                self.wfile.write(json.dumps(reply).encode())

    server = ThreadingUnixStreamServer("", Handler, bind_and_activate=False)
    server.socket = socket.socket(fileno=SYSTEMD_SOCKET)
    server.serve_forever()
