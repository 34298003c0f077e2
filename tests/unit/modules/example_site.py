# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""One chassis with real daemons and an upstream router, on which a test runs the examples of modules and sends packets."""

from __future__ import annotations

import importlib
import json
import select
import socket
import subprocess
import sys
import time
from contextlib import ExitStack, contextmanager
from ipaddress import ip_address, ip_interface

import yaml
from jinja2.nativetypes import NativeEnvironment
from pyroute2 import netns

from ...support import sockets
from ...support.chassis import Controller
from ...support.fabric import wait_for_chassis
from ...support.host_system import sh
from ...support.northd import Northd
from ...support.tasks import MODULES, PREFIX, as_module

UPLINK = {
    "name": "UPLINK",
    "ipv4_gateway": "198.18.1.1/24",
    "ipv4_ovn_ranges": ["198.18.1.100-198.18.1.199"],
    "ipv4_routes": ["198.18.2.0/24"],
    "ipv6_gateway": "fd42:18:1::1/64",
}
ROUTER, ROUTER6 = "198.18.1.1", "fd42:18:1::1"
PORTS = [22, 53, 80, 443, 5432, 7000, 8080]
HOST_MODULES = ("chassis", "nic", "nics", "uplink")
PATIENCE = 30


@contextmanager
def inside(namespace):
    netns.pushns(namespace)
    try:
        yield
    finally:
        netns.popns()


class Machine:
    """A network namespace that answers on PORTS."""

    def __init__(self, name, namespace, stack, first_port):
        self.namespace = namespace
        command = ["ip", "netns", "exec", namespace, sys.executable, "-IS", sockets.__file__, name, str(first_port)]
        self._agent = stack.enter_context(subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True))
        stack.callback(self._agent.terminate)
        self.call("serve", PORTS)

    def call(self, *command):
        print(json.dumps(command), file=self._agent.stdin, flush=True)
        return json.loads(self._agent.stdout.readline())

    def sh(self, script):
        return sh(f"ip netns exec {self.namespace} sh -ec '{script}'")

    def ask(self, address, port=80, protocol="tcp", seconds=PATIENCE):
        """Return the name and port of the server that answers and the client address that it sees, or None."""
        deadline = time.monotonic() + seconds
        while not (answer := self.call("ask", [[protocol, address, port, "", 1.5]])[0]) and time.monotonic() < deadline:
            time.sleep(0.1)
        return answer and answer.split()

    def reaches(self, address, port=80, protocol="tcp"):
        """Return the name of the server that answers."""
        return self.ask(address, port, protocol)[0]

    def is_blocked(self, address, port=80):
        return self.ask(address, port, seconds=0) is None


def router_answers(device, mac, address, vlan=None):
    """Return whether the first address of a /24 answers an ARP request that is written to a file or socket."""
    own, router = bytes.fromhex(mac.replace(":", "")), (ip_interface(f"{address}/24").network[1]).packed
    tag = b"\x81\x00" + vlan.to_bytes(2) if vlan else b""
    request = b"\xff" * 6 + own + tag + bytes.fromhex("0806 0001 0800 0604 0001") + own + ip_address(address).packed + bytes(6) + router
    deadline = time.monotonic() + PATIENCE
    while time.monotonic() < deadline:
        device.write(request)
        while select.select([device], [], [], 0.5)[0]:
            if (frame := device.read(2000)).startswith(own) and bytes.fromhex("0604 0002") in frame and router in frame:
                return True
    return False


class ExampleSite:
    """The chassis host1 with the uplink UPLINK on eth1, and what the site playbook stores about them."""

    def __init__(self, host, northbound, namespaces, root, capsys, stack: ExitStack):
        self.host, self.northbound, self.namespaces, self.capsys, self.stack = host, northbound, namespaces, capsys, stack
        self.variables, self.machines = {}, {}
        northd = Northd(northbound, host.folder, root)
        stack.callback(northd.stop)
        self.southbound = northd.southbound
        host.run("chassis", system_id="host1", remote=[self.southbound.endpoint], encap_ip=["198.18.0.11"], datapath_type="netdev")
        # ovn-controller 25.03 crashes if it connects before ovn-northd has populated the southbound database.
        sh(f"ovn-sbctl --db={self.southbound.endpoint} --timeout=60 wait-until SB_Global . 'options!={{}}'")
        self.controller = Controller(host.server.endpoint, host.folder)
        stack.callback(self.controller.stop)
        self.outside = self.machine("outside", namespaces.add())
        self.cable("eth1", f"{ROUTER}/24", f"{ROUTER6}/64")
        self.outside.sh(f"ip route add 198.18.2.0/24 dev eth1 src {ROUTER}")
        self.run("uplink", name="UPLINK", parent="eth1")
        self.run("networks", uplinks=[UPLINK], site_gateways=[{"uplink": "UPLINK", "chassis": ["host1"], "attached": ["host1"]}])

    def cable(self, name, *addresses):
        """Connect a new interface of the host to the upstream router, which has the addresses there."""
        sh(f"ip link add {name} up type veth peer name {name} netns {self.outside.namespace}; ethtool -K {name} tx off")
        self.outside.sh(f"ip link set {name} up; ethtool -K {name} tx off")
        for address in addresses:
            self.outside.sh(f"ip address add {address} dev {name} {'nodad' * (':' in address)}")

    def machine(self, name, namespace):
        self.machines[name] = Machine(name, namespace, self.stack, 10000 + 1000 * len(self.machines))
        return self.machines[name]

    def run(self, module, /, check=False, **arguments):
        """Run a module, which must succeed."""
        if module in HOST_MODULES:
            connections = {"ovs_connection": [self.host.server.endpoint]}
        else:
            connections = {"nb_connection": [self.northbound.endpoint]}
        if module in ("networks", "network_backend"):
            connections["sb_connection"] = [self.southbound.endpoint]
        if module == "networks":
            connections["backup_dir"] = str(self.host.folder / "history")
        result = as_module(self.capsys, module, {**connections, **arguments}, check)
        assert not result.get("failed"), (module, result["msg"])
        return result

    def examples(self, module):
        """Yield a function for each example, which runs it as printed and returns its result. All of them must be used."""
        for task in yaml.safe_load(importlib.import_module(f"{MODULES}.{module}").EXAMPLES):
            yield lambda task=task, **options: self._run_task(task, **options)

    def _run_task(self, task, check=False):
        (action,) = (key for key in task if key.startswith(PREFIX))
        render = NativeEnvironment().from_string
        arguments = task[action] or {}
        if isinstance(arguments, str):
            arguments = render(arguments).render(self.variables)
        else:
            arguments = {key: render(each).render(self.variables) if "{{" in str(each) else each for key, each in arguments.items()}
        result = self.variables[task.get("register", "result")] = self.run(action.removeprefix(PREFIX), check, **arguments)
        self.settle()
        return result

    def settle(self):
        wait_for_chassis(self.northbound)
        sh(f"ovs-appctl -t {self.host.folder}/vswitchd.ctl revalidator/purge")

    def guest(self, network, instance, **options):
        """Create a NIC, or use the one that a task has created, and start an instance behind it."""
        stored = self.run("networks_info", instances=[instance])["document"]["network_nics"]
        known = next((each for each in stored if each["name"] == "eth0"), {"network": network, "instance": instance})
        port = self.run("network_nic", **{**known, **options}, configure_netns=True, check=bool(stored))
        namespace = self.namespaces.add()
        self.run("nic", iface_id=port["lsp"], netns=namespace, **{key: port[key] for key in ("hwaddr", "mtu", "guest_config")}, wait=True)
        self.settle()
        machine = self.machine(instance, namespace)
        machine.address = port["ipv4_address"]
        return machine

    def raw_socket(self, namespace):
        """Return a file for the frames of eth0 in a namespace."""
        with inside(namespace):
            raw = self.stack.enter_context(socket.socket(socket.AF_PACKET, socket.SOCK_RAW, socket.htons(3)))
            raw.bind(("eth0", 0))
        return self.stack.enter_context(raw.makefile("rwb", buffering=0))
