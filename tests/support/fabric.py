# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Two private chassis that forward packets, without containers.

Each runs ovn-controller and ovs-vswitchd on the dummy datapath, with connection tracking and a Geneve tunnel to the other one.
Unlike ovn-trace, this shows what depends on the chassis of a sender, and what happens to replies.
"""

from __future__ import annotations

import errno
import json
import os
import signal
import socket
import struct
import subprocess
import time
from collections.abc import Callable, Iterable, Iterator
from contextlib import ExitStack, contextmanager
from itertools import count
from pathlib import Path
from uuid import uuid4

from ansible_collections.overlay.ovn.plugins.module_utils.ovsdb import operations as op

from .chassis import Controller, Vswitchd
from .frames import Segment, parse
from .northd import Northd
from .servers import Server

# The uplink and the host on it are attached to the first chassis.
GATEWAY, UPLINK, OUTSIDE = "hv0", "UPLINK", "outside"
# Long enough for hundreds of networks on a busy machine.
TIMEOUT = 300
PCAP_HEADER, PCAP_RECORD = 24, 16
LOG_LINES = 40


def wait_for_chassis(northbound: Server) -> None:
    """Wait until every chassis has applied the current contents of the northbound database."""
    subprocess.run(["ovn-nbctl", f"--db={northbound.endpoint}", f"--timeout={TIMEOUT}", "--wait=hv", "sync"], check=True)


class DummyChassis:
    """One chassis whose interfaces write the frames that they transmit to capture files."""

    def __init__(self, number: int, folder: Path, root: Path, southbound: Server, stack: ExitStack, wire: str = ""):
        self.name, self.address, self.mac = f"hv{number}", f"198.18.0.{number + 1}", f"02:00:00:00:ff:0{number}"
        self.folder = folder / self.name
        self.folder.mkdir()
        self._offsets: dict[str, int] = {}
        self.server = Server(self.folder, root, "Open_vSwitch")
        stack.callback(self.server.stop)
        self.vsctl(
            f"--no-wait init -- set Open_vSwitch . external_ids:system-id={self.name} external_ids:ovn-remote={southbound.endpoint}",
            f"set Open_vSwitch . external_ids:ovn-encap-type=geneve external_ids:ovn-encap-ip={self.address}",
        )
        stack.callback(Vswitchd(self.folder, root, self.server, ("--enable-dummy", "--disable-system-route")).stop)
        stack.callback(self._report_crash)
        self.vsctl("add-br br-int", "set Bridge br-int datapath_type=dummy fail_mode=secure")
        self._control = stack.enter_context(socket.socket(socket.AF_UNIX))
        self._control.settimeout(TIMEOUT)
        self._control.connect(str(self.folder / "vswitchd.ctl"))
        # The underlay must exist before ovn-controller creates a tunnel, as in OVN's own test suite.
        if wire:
            self.vsctl(
                "add-br br-phys",
                f"set Bridge br-phys datapath_type=dummy other_config:hwaddr={self.mac}",
                "add-port br-phys wire",
                f"set Interface wire type=dummy options:{wire}",
            )
            self.appctl("netdev-dummy/ip4addr", "br-phys", f"{self.address}/24")
            self.appctl("ovs/route/add", "198.18.0.0/24", "br-phys")
        # ovn-controller 25.03 crashes if it connects before ovn-northd has populated the southbound database.
        subprocess.run(
            ["ovn-sbctl", f"--db={southbound.endpoint}", f"--timeout={TIMEOUT}", "wait-until", "SB_Global", ".", "options!={}"], check=True
        )
        self.controller = Controller(self.server.endpoint, self.folder)
        stack.callback(self.controller.stop)

    def _report_crash(self) -> None:
        """Print the end of the log if ovs-vswitchd has died, which leaves its socket without a listener. Pytest shows it for a failed test."""
        with socket.socket(socket.AF_UNIX) as probe:
            if probe.connect_ex(str(self.folder / "vswitchd.ctl")) == errno.ECONNREFUSED:
                lines = (self.folder / "vswitchd.log").read_text(errors="replace").splitlines()
                print(f"ovs-vswitchd of {self.name} has died. Its log ends with:", *lines[-LOG_LINES:], sep="\n")

    @contextmanager
    def crashed(self) -> Iterator[None]:
        """Freeze the daemons, so that the chassis stays registered."""
        processes = self.controller.process.pid, int((self.folder / "vswitchd.pid").read_text())
        for pid in processes:
            os.kill(pid, signal.SIGSTOP)
        try:
            yield
        finally:
            for pid in processes:
                os.kill(pid, signal.SIGCONT)

    def vsctl(self, *commands: str) -> None:
        """Run ovs-vsctl commands in one transaction."""
        subprocess.run(["ovs-vsctl", f"--db={self.server.endpoint}", f"--timeout={TIMEOUT}", *" -- ".join(commands).split()], check=True)

    def appctl(self, command: str, *arguments: str) -> str:
        """Run an ovs-appctl command, without starting a process for each packet, and return its output."""
        self._control.sendall(json.dumps({"id": 0, "method": command, "params": arguments}).encode())
        data = b""
        while not data.endswith(b"}"):
            chunk = self._control.recv(1 << 20)
            assert chunk, "ovs-vswitchd closed the connection"
            data += chunk
        reply = json.loads(data)
        assert not reply.get("error"), reply
        return reply["result"]

    def plug(self, ports: dict[str, str], bridge: str = "br-int") -> None:
        """Create the missing interfaces. `ports` maps each interface name to its logical port."""
        missing = [name for name in ports if name not in self._offsets]
        if missing:
            self.vsctl(
                *(
                    f"add-port {bridge} {name} -- set Interface {name} type=dummy external_ids:iface-id={ports[name]} "
                    f"options:tx_pcap={self.folder}/{name}.pcap"
                    for name in missing
                )
            )
        self._offsets |= dict.fromkeys(missing, PCAP_HEADER)

    def wait_installed(self, interfaces: Iterable[str]) -> None:
        """Wait until ovn-controller has installed the flows of these interfaces."""
        self.vsctl("init", *(f"wait-until Interface {name} external_ids:ovn-installed=true" for name in interfaces))

    def transmitted(self) -> Iterator[tuple[str, Segment]]:
        """Yield the interface and the segment of each test packet that was delivered since the last call."""
        for name, offset in self._offsets.items():
            capture = self.folder / f"{name}.pcap"
            data = capture.read_bytes() if capture.stat().st_size > offset else b""
            while offset + PCAP_RECORD <= len(data) and (end := offset + PCAP_RECORD + struct.unpack_from("I", data, offset + 8)[0]) <= len(
                data
            ):
                if segment := parse(data[offset + PCAP_RECORD : end]):
                    yield name, segment
                self._offsets[name] = offset = end


class Fabric:
    """ovn-northd and two chassis for a northbound database. Closing `stack` stops them."""

    def __init__(self, northbound: Server, folder: Path, root: Path, stack: ExitStack):
        self.northbound = northbound
        northd = self.northd = Northd(northbound, folder, root)
        stack.callback(northd.stop)
        self.southbound = northd.southbound
        one, two = (
            DummyChassis(number, folder, root, northd.southbound, stack, f"{stream}:{folder}/wire")
            for number, stream in enumerate(("pstream=punix", "stream=unix"))
        )
        self._cabling = (one, two), (two, one)
        one.vsctl(
            "add-br br-ext", "set Bridge br-ext datapath_type=dummy", f"set Open_vSwitch . external_ids:ovn-bridge-mappings={UPLINK}:br-ext"
        )
        one.plug({OUTSIDE: OUTSIDE}, "br-ext")
        self._hosts = {OUTSIDE: one}
        self._numbers = count(1024)
        self._seen: dict[int, list[tuple[str, Segment]]] = {}

    def attach(self, nics: list[dict]) -> None:
        """Plug each NIC into its requested chassis, and wait until both chassis have applied the northbound database."""
        for chassis, other in self._cabling:
            ports = {
                nic["instance"]: f"overlay-{nic['network']}-instance-{nic['instance']}-eth0"
                for nic in nics
                if nic["requested_chassis"] == chassis.name
            }
            chassis.plug(ports)
            chassis.wait_installed(ports)
            chassis.vsctl(f"wait-until Interface ovn-{other.name}-0 ofport>0")
            self._hosts |= dict.fromkeys(ports, chassis)
        for dummy in range(2):  # the second round covers ports that the other chassis claimed during the first
            wait_for_chassis(self.northbound)
        for chassis, other in self._cabling:
            chassis.appctl("tnl/neigh/set", "br-phys", other.address, other.mac)
            chassis.appctl("revalidator/purge")

    def set_encapsulation(self, first: str, second: str, tunnel: str) -> None:
        """Set the tunnel types of the two chassis, and wait until they have a tunnel of the type `tunnel`. Call it before attach()."""
        for chassis, types in zip(self._cabling[0], (first, second)):
            chassis.vsctl(f"set Open_vSwitch . external_ids:ovn-encap-type={types}")
        for chassis, other in self._cabling:
            chassis.vsctl(f"wait-until Interface ovn-{other.name}-0 type={tunnel}")

    def extend_uplink(self) -> None:
        """Connect the second chassis to the physical network of the first one's uplink."""
        for chassis, stream in zip(self._cabling[0], ("pstream=punix", "stream=unix")):
            chassis.vsctl(
                "--may-exist add-br br-ext",
                "set Bridge br-ext datapath_type=dummy",
                "add-port br-ext cable",
                f"set Interface cable type=dummy options:{stream}:{chassis.folder.parent}/cable",
                f"set Open_vSwitch . external_ids:ovn-bridge-mappings={UPLINK}:br-ext",
            )

    def attach_external(self, interface: str, port: str) -> None:
        """Plug the logical port of an external interface into the gateway chassis."""
        chassis = self._hosts[interface] = self._hosts[OUTSIDE]
        chassis.plug({interface: port})
        chassis.wait_installed([interface])

    def learn(self, neighbors: Iterable[tuple[dict, str]]) -> None:
        """Replace the routers' neighbor caches with these NICs and addresses, because no instance answers ARP or ND. Call it before attach()."""
        wait_for_chassis(self.northbound)
        with self.southbound.session() as session:
            datapaths = {
                row["logical_port"]: row["datapath"]
                for row in session.read([op.select("Port_Binding", [], ["logical_port", "datapath"])])[0]
            }
            rows = [
                {
                    "logical_port": f"overlay-{nic['network']}-lr-lrp-int",
                    "ip": address,
                    "mac": nic["hwaddr"],
                    "timestamp": int(time.time() * 1000),
                }
                for nic, address in neighbors
            ]
            session.commit(
                [
                    op.delete("MAC_Binding", []),
                    *(
                        op.insert("MAC_Binding", str(uuid4()), {**row, "datapath": ["uuid", datapaths[row["logical_port"]]]})
                        for row in rows
                    ),
                ]
            )

    def place(self, interfaces: Iterable[str], chassis: DummyChassis) -> None:
        """Record the chassis of interfaces that were plugged without attach()."""
        self._hosts |= dict.fromkeys(interfaces, chassis)

    def chassis_of(self, interface: str) -> DummyChassis:
        """Return the chassis that an interface is plugged into."""
        return self._hosts[interface]

    def connect(self, interface: str, syn: Segment) -> int:
        """Send a request with an unused source port and sequence number, and return the number that identifies the connection."""
        number = next(self._numbers)
        self.send(interface, syn._replace(source_port=number, sequence=number))
        return number

    def send(self, interface: str, segment: Segment) -> None:
        """Send a segment from the instance behind an interface."""
        self._hosts[interface].appctl("netdev-dummy/receive", interface, segment.frame().hex())

    def seen(self, connection: int, flags: int) -> list[tuple[str, Segment]]:
        """Return where segments of a connection with exactly these flags were delivered, as of the last wait()."""
        return [(interface, segment) for interface, segment in self._seen.get(connection, ()) if segment.flags == flags]

    def wait(self, is_done: Callable[[], object], seconds: float = 10) -> bool:
        """Collect delivered packets until the condition holds or the time is up, and return whether it holds."""
        deadline = time.monotonic() + seconds
        while True:
            time.sleep(0.01)
            for chassis, _other in self._cabling:
                for interface, segment in chassis.transmitted():
                    self._seen.setdefault(segment.acknowledged - 1 if segment.acknowledged else segment.sequence, []).append(
                        (interface, segment)
                    )
            if is_done() or time.monotonic() > deadline:
                return bool(is_done())
