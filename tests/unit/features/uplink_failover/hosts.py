# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Three hosts without containers. Each has a chassis, a member of the southbound cluster with RBAC, an ovn-northd and the services."""

from __future__ import annotations

import json
import os
import signal
import subprocess
import sys
import time
from contextlib import ExitStack, contextmanager
from itertools import count
from pathlib import Path
from types import SimpleNamespace

from ansible_collections.overlay.ovn.plugins.module_utils.features.uplink_failover import central, monitor, task
from ansible_collections.overlay.ovn.plugins.module_utils.model.marks import CENTRAL_OWNER, OWNER_MARK
from ansible_collections.overlay.ovn.plugins.module_utils.ovsdb import operations as op
from ansible_collections.overlay.ovn.plugins.module_utils.services.program import build_program

from ....support.chassis import Vswitchd
from ....support.cluster import Cluster, Member
from ....support.deployment import with_ofctl
from ....support.fabric import DummyChassis, wait_for_chassis
from ....support.ports import free_port
from ....support.servers import SCHEMAS, Server
from ....support.tenants import WAN, network, nic, syn, uplinked
from ...acl.conftest import Site
from ...ovsdb.test_tls import Authority

SOUTHBOUND, VIP, PORT = "OVN_Southbound", "10.0.1.100", 5000
# Longer than any test waits.
PROBE = 600000
# All members would share a Connection row, but they need different ports here.
LISTENER_SCHEMA = {
    "name": "Listener",
    "version": "1.0.0",
    "tables": {
        "Root": {"isRoot": True, "columns": {"connections": {"type": {"key": {"type": "uuid", "refTable": "Connection"}}}}},
        "Connection": {"columns": {"target": {"type": "string"}, "role": {"type": "string"}}},
    },
}


def until(condition, seconds=90):
    deadline = time.monotonic() + seconds
    while not condition():
        assert time.monotonic() < deadline
        time.sleep(0.2)


def run(*command):
    return subprocess.run(list(map(str, command)), check=True, stdout=subprocess.PIPE, text=True).stdout


class Host:
    """hv0 and hv1 are gateways. Each host has a backend and a client."""

    def __init__(self, number: int, folder: Path, authority: Authority):
        self.number, self.name, self.folder = number, f"hv{number}", folder / f"c{number}"
        self.folder.mkdir()
        self.backend, self.client = (nic("a1", first + number, requested_chassis=self.name) for first in (10, 20))
        certificate, key = authority.sign(self.name, "IP:127.0.0.1")
        self.credentials = key, certificate, authority.cert
        self.tls_options = [f"--{name}={path}" for name, path in zip(("private-key", "certificate", "ca-cert"), self.credentials)]
        self.processes: list[subprocess.Popen] = []
        self.port = free_port()
        self.member = self._member()

    def _member(self) -> Member:
        schema, database = self.folder / "listener.ovsschema", self.folder / "listener.db"
        schema.write_text(json.dumps(LISTENER_SCHEMA))
        run("ovsdb-tool", "create", database, schema)
        row = {"target": f"pssl:{self.port}:127.0.0.1", "role": "ovn-controller"}
        rows = [
            {"op": "insert", "table": "Connection", "uuid-name": "one", "row": row},
            {"op": "insert", "table": "Root", "row": {"connections": ["named-uuid", "one"]}},
        ]
        run("ovsdb-tool", "transact", database, json.dumps(["Listener", *rows]))
        remotes = ["--remote=db:Listener,Root,connections", *[f"--remote=db:{SOUTHBOUND},SB_Global,connections"] * (self.number == 0)]
        member = Member(self.folder, "ovnsb_db", SOUTHBOUND, (*remotes, *self.tls_options, str(database)))
        # cluster/status lists members with Unix sockets in another format.
        member.address = f"tcp:127.0.0.1:{free_port()}"
        return member

    def start(self, stack: ExitStack, *command) -> None:
        with (self.folder / "journal").open("a") as journal:
            self.processes.append(stack.enter_context(subprocess.Popen(list(map(str, command)), stderr=journal)))
        stack.callback(self.processes[-1].kill)

    def start_service(self, stack: ExitStack, service, settings: dict, *prefix: str) -> None:
        program, file = (self.folder / f"{len(self.processes)}.{suffix}" for suffix in ("pyz", "json"))
        program.write_bytes(build_program(service.serve, "import sys; sys.modules['ansible'] = None\n" + task.MAIN))
        file.write_text(json.dumps({"timeout": task.REQUEST_TIMEOUT, **settings}))
        self.start(stack, *prefix, sys.executable, program, file, "serve")

    def northd(self, command: str) -> str:
        return run("ovs-appctl", f"--target={self.folder}/ovn-northd.ctl", command)

    def signal(self, number: int) -> None:
        pids = [each.pid for each in (*self.processes, self.member.process, self.chassis.controller.process)]
        for pid in (*pids, int((self.chassis.folder / "vswitchd.pid").read_text())):
            os.kill(pid, number)


class Southbound(Cluster):
    """A cluster of given members, with the election timer of the central role."""

    def __init__(self, members: list[Member], root: Path, stack: ExitStack):
        self.database, self.members = SOUTHBOUND, members
        first, *others = members
        run("ovsdb-tool", "--election-timer=4000", "create-cluster", first.folder / first.name, root / SCHEMAS[SOUTHBOUND], first.address)
        for member in others:
            member.join(first)
        for member in members:
            member.start()
            stack.callback(member.stop)
        self.wait()


class Hosts:
    """A network with a UDP pool, whose backends pass their checks by not answering."""

    def __init__(self, folder: Path, root: Path, stack: ExitStack):
        authority = Authority(folder, "ca")
        self.hosts = [Host(number, folder, authority) for number in range(3)]
        self.northbound = Server(folder, root, "OVN_Northbound")
        stack.callback(self.northbound.stop)
        run("ovn-nbctl", f"--db={self.northbound.endpoint}", "init", "--", "set", "NB_Global", ".", "options:northd_probe_interval=5000")
        self._start_central(root, stack)
        self._start_underlay(folder, root, stack)
        self.remote = ",".join(f"ssl:127.0.0.1:{each.port}" for each in self.hosts)
        for host in self.hosts:
            self._start_chassis(host, folder, root, stack)
        self._numbers = count(1024)
        self._create_network()
        for host in self.hosts:
            host.start_service(stack, central, {**self.connections, "run_folder": str(host.folder)})
        for host in self.hosts[:2]:
            settings = {"ovs_connection": [host.chassis.server.endpoint], "hold_time": 1, "run_folder": str(host.chassis.folder)}
            host.start_service(stack, monitor, settings, *with_ofctl(host.folder, root))

    def _start_central(self, root: Path, stack: ExitStack) -> None:
        self.cluster = Southbound([each.member for each in self.hosts], root, stack)
        # The first member, which leads, also has the central role's listener for ovn-northd.
        run("ovn-sbctl", f"--db={self.cluster.endpoint}", "init")
        port = free_port()
        row = f'target="ptcp:{port}:127.0.0.1" inactivity_probe={PROBE} external_ids:{OWNER_MARK}={CENTRAL_OWNER}'
        run("ovn-sbctl", f"--db={self.cluster.endpoint}", *f"--id=@c create Connection {row} -- set SB_Global . connections=@c".split())
        admin = [f"tcp:127.0.0.1:{port}", *self.cluster.endpoints[1:]]
        self.connections = {"nb_connection": [self.northbound.endpoint], "sb_connection": admin}
        for host in self.hosts:
            databases = f"--ovnnb-db={self.northbound.endpoint}", f"--ovnsb-db={','.join(admin)}"
            host.start(stack, "ovn-northd", *databases, f"--unixctl={host.folder}/ovn-northd.ctl")

    def _start_underlay(self, folder: Path, root: Path, stack: ExitStack) -> None:
        (place := folder / "switch").mkdir()
        server = Server(place, root, "Open_vSwitch")
        stack.callback(server.stop)
        self._switch = "ovs-vsctl", f"--db={server.endpoint}"
        run(*self._switch, "--no-wait", "init")
        stack.callback(Vswitchd(place, root, server, ("--enable-dummy", "--disable-system-route")).stop)
        ports = (
            f"add-port lan {each.name} -- set Interface {each.name} type=dummy options:pstream=punix:{each.folder}/wire"
            for each in self.hosts
        )
        run(*self._switch, *" -- ".join(["add-br lan -- set Bridge lan datapath_type=dummy", *ports]).split())

    def _start_chassis(self, host: Host, folder: Path, root: Path, stack: ExitStack) -> None:
        admin = SimpleNamespace(endpoint=self.cluster.endpoint)
        host.chassis = chassis = DummyChassis(host.number, folder, root, admin, stack, f"stream=unix:{host.folder}/wire")
        chassis.vsctl("set-ssl {} {} {}".format(*host.credentials), f'set Open_vSwitch . external_ids:ovn-remote="{self.remote}"')
        chassis.plug({each["instance"]: f"overlay-a1-instance-{each['instance']}-eth0" for each in (host.backend, host.client)})

    def _create_network(self) -> None:
        checks = {"healthcheck_interval": 1, "healthcheck_timeout": 1}
        pool = {
            "name": "p",
            "protocol": "udp",
            "target_port": PORT,
            "instances": [{"name": each.backend["instance"]} for each in self.hosts],
        }
        ports = [{"protocol": "udp", "listen_port": str(PORT), "target_pool": "p"}]
        Site(self.northbound).document(
            uplinks=[WAN],
            networks=[network("a1", **{**uplinked(nat=True), "chassis": ["hv0", "hv1"]})],
            network_nics=[each for host in self.hosts for each in (host.backend, host.client)],
            network_load_balancers=[{"network": "a1", "listen_address": VIP, "pools": [pool | checks], "ports": ports}],
            wait="none",
        )
        for host in self.hosts:
            host.chassis.wait_installed([host.backend["instance"], host.client["instance"]])
        wait_for_chassis(self.northbound)

    def rows(self, table: str, *columns: str) -> list[dict]:
        with self.cluster.session(60) as session:
            return session.read([op.select(table, [], list(columns))])[0]

    def online(self) -> set[str]:
        """Return the hosts whose backend is online."""
        addresses = {row["ip"] for row in self.rows("Service_Monitor", "ip", "status") if row["status"] == "online"}
        return {each.name for each in self.hosts if each.backend["ipv4_address"] in addresses}

    def reports(self) -> set[tuple[str, str]]:
        rows = self.rows("Chassis", "name", "other_config")
        return {(row["name"], name) for row in rows for name in monitor.lost_chassis(row["other_config"])}

    def journal(self) -> str:
        return "".join((each.folder / "journal").read_text() for each in self.hosts)

    def serving(self, client: Host) -> set[str]:
        """Open 24 connections, and return the hosts that received them. The result includes "lost" unless all have arrived."""
        numbers = [next(self._numbers) for _connection in range(24)]
        request = syn(client.client, client.backend, 4, PORT, VIP)._replace(protocol="udp")
        for number in numbers:
            frame = request._replace(source_port=number, sequence=number).frame()
            client.chassis.appctl("netdev-dummy/receive", client.client["instance"], frame.hex())
        arrived, deadline = {}, time.monotonic() + 2
        while not arrived.keys() >= set(numbers) and time.monotonic() < deadline:
            time.sleep(0.1)
            arrived |= {segment.sequence: each.name for each in self.hosts for _interface, segment in each.chassis.transmitted()}
        return {arrived.get(number, "lost") for number in numbers}

    def await_health(self) -> None:
        """Wait until all BFD sessions are up, and all backends serve."""
        names = {each.name for each in self.hosts}
        until(lambda: all(each.chassis.appctl("bfd/show").count("Local Session State: up") == 2 for each in self.hosts))
        until(lambda: not self.reports() and self.online() == names and self.serving(self.hosts[0]) == names)

    def leader(self) -> Host:
        return self.hosts[self.cluster.members.index(self.cluster.wait())]

    def activate_northd(self, host: Host) -> None:
        others = [each for each in self.hosts if each is not host]
        for each in others:
            each.northd("pause")
        until(lambda: "active" in host.northd("status"))
        for each in others:
            each.northd("resume")

    @contextmanager
    def crashed(self, host: Host):
        """Freeze all processes of a host. Like a loss of power, this closes no connection."""
        host.signal(signal.SIGSTOP)
        try:
            yield
        finally:
            host.signal(signal.SIGCONT)

    @contextmanager
    def without_tunnels(self, host: Host):
        run(*self._switch, "set", "Port", host.name, "tag=9")
        try:
            yield
        finally:
            run(*self._switch, "clear", "Port", host.name, "tag")

    @contextmanager
    def split(self):
        """Let the gateways lose only each other."""
        self._protect("true")
        try:
            yield
        finally:
            self._protect("false")

    def _protect(self, value: str) -> None:
        for host in self.hosts[:2]:
            run(*self._switch, "set", "Port", host.name, f"protected={value}")

    @contextmanager
    def without_database(self, host: Host):
        host.chassis.vsctl(f"set Open_vSwitch . external_ids:ovn-remote=unix:{host.folder}/missing")
        try:
            yield
        finally:
            host.chassis.vsctl(f'set Open_vSwitch . external_ids:ovn-remote="{self.remote}"')
