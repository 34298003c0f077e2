# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The site of the failure matrix: its layouts, its flows, and the state of its databases."""

import os
import time
from contextlib import contextmanager
from itertools import product
from math import inf
from pathlib import Path

from lab import CHASSIS, PROJECT, comes_true, host, rows, run_playbook_command, underlay
from traffic import Flow

MATRIX = Path(__file__).parents[1]
# The inventory files of each layout, in the order in which the site grows.
LAYOUTS = {"no_witness": ["no_witness"], "cold_standby": [], "witness": ["cluster"], "three_gateways": ["cluster", "third_gateway"]}
CLUSTERS = ["witness", "three_gateways"]
# The preferred gateways of the networks on the physical uplink.
PREFERRED = {1: "host2", 2: "host1"}
ROLES = ("active", "standby")
# The role of host2 in each network, and the network's uplink.
NETWORKS = {1: ("active", "physical"), 2: ("standby", "physical"), 3: ("active", "bridge"), 4: ("standby", "bridge")}
PREFIXES = {"physical": {4: "198.18.1.", 6: "fd42:18:1::"}, "bridge": {4: "198.18.0.", 6: "fd42:18::"}}
LISTEN_ADDRESSES = {1: [51], 2: [52], 3: [11, 12], 4: [11]}
SOUTHBOUND = "ovn-appctl --timeout=5 -t /run/ovn/ovnsb_db.ctl"
# Limits in seconds, with a margin for a busy machine. SLOW includes the time that a chassis needs to abandon a dead database server.
NONE, PLANNED, FAILOVER, SLOW = 0, 4, 8, 30
# Longer than the announcements of an event last, so that they cannot hide a fault of the next one.
OBSERVATION = 24
# Instead of a limit in seconds: the flow must stay down.
DOWN = "down"
REPORT, RECOVERIES = [], []
# While a gateway moves, a probe can leave without NAT, and the server has no route to its source.
ECHO = """
import socket, sys
server = socket.socket(socket.AF_INET6, socket.SOCK_DGRAM)
server.bind(("::", int(sys.argv[1])))
while True:
    data, client = server.recvfrom(64)
    try:
        server.sendto(data, client)
    except OSError as error:
        print(client, error)
"""


class Site:
    def __init__(self, layout):
        self.layout = layout
        self.central = CHASSIS if "cluster" in LAYOUTS[layout] else ("host1",)
        self.violations = []
        self.flows = {}
        for (number, (role, uplink)), version in product(NETWORKS.items(), (4, 6)):
            prefix = PREFIXES[uplink][version]
            self.flows[role, uplink, version, "out"] = Flow("host1", f"c{number}", [f"{prefix}1"], 7000)
            self.flows[role, uplink, version, "in"] = Flow(
                "outside", "", [f"{prefix}{each}" for each in LISTEN_ADDRESSES[number]], 7000 + number
            )

    def play(self, name, *options, fails=False):
        sources = ["inventory", *(f"layouts/{each}.yml" for each in LAYOUTS[self.layout])]
        file = name if isinstance(name, Path) else PROJECT / "playbooks" / f"{name}.yml"
        run = run_playbook_command(["ansible-playbook", *(f"--inventory={MATRIX / each}" for each in sources), *options, str(file)])
        assert (run.rc != 0) == fails, run.text[-6000:]
        return run

    def losses(self, since):
        return {key: flow.loss(since) for key, flow in self.flows.items()}

    def await_health(self):
        """Wait until every chassis is up to date, and all flows use their preferred gateways."""
        since = time.monotonic()
        assert comes_true(lambda: host("host1").run("ovn-nbctl --no-leader-only --timeout=10 --wait=hv sync").rc == 0, 90)
        assert comes_true(lambda: gateways() == ["host2", "host1", "host2", "host1"], 60), gateways()
        assert comes_true(lambda: inf not in self.losses(since).values(), 90), self.losses(since)

    @contextmanager
    def measuring(self, event, active, standby):
        """Compare the loss with a limit for each role of host2. A dictionary gives each uplink or IP version its own limit."""
        by_role = {"active": active, "standby": standby}
        limits = {key: limit.get(key[1], limit.get(key[2])) if isinstance(limit := by_role[key[0]], dict) else limit for key in self.flows}
        since = time.monotonic()
        yield
        time.sleep(20 if DOWN in limits.values() else 10)
        comes_true(lambda: all(loss < inf or limits[key] == DOWN for key, loss in self.losses(since).items()), 45)
        losses = self.losses(since)
        for role in ROLES:
            cells = "".join(f"{DOWN if loss == inf else loss:>6}" for key, loss in losses.items() if key[0] == role)
            REPORT.append(f"{cells}  {self.layout}, {role}: {event}")
            print(REPORT[-1])
        self.violations += [(event, *key, loss) for key, loss in losses.items() if not _meets(loss, limits[key])]


class QuietSite(Site):
    """Has only inbound flows, by network and IP version."""

    def avoid(self, victim):
        """Select the instances that do not run on a host."""
        port = 7010 if victim == "host1" else 7000
        self.flows = {
            (number, version): Flow("outside", "", [f"{prefix}5{number}"], port + number)
            for number in PREFERRED
            for version, prefix in PREFIXES["physical"].items()
        }

    @contextmanager
    def recovering(self, event, limits):
        """Compare the time until the traffic works again with a limit, or with one for each network."""
        limits = {key: limits[key[0]] if isinstance(limits, dict) else limits for key in self.flows}
        aborts, since = conntrack_aborts(), time.monotonic()
        yield
        time.sleep(OBSERVATION)
        comes_true(lambda: inf not in self.losses(since).values(), max(SLOW, *limits.values()))
        if conntrack_aborts() != aborts:
            RECOVERIES.append(f"{self.layout}: {event} was not measured, because ovs-vswitchd aborted")
            print(RECOVERIES[-1])
            return
        times = {key: flow.recovery(since) for key, flow in self.flows.items()}
        cells = "".join(f"{DOWN if seconds == inf else seconds:>6}" for seconds in times.values())
        RECOVERIES.append(f"{cells}  {self.layout}: {event} (load {os.getloadavg()[0]:.0f})")
        print(RECOVERIES[-1])
        self.violations += [(event, *key, seconds) for key, seconds in times.items() if seconds > limits[key]]


def conntrack_aborts():
    """Return how often the userspace connection tracking of Open vSwitch 3.1.0 has aborted on each host."""
    return [host(name).run("grep -c 'failed in conn_update_state' /var/log/openvswitch/ovs-vswitchd.log").stdout for name in CHASSIS]


def _meets(loss, limit):
    return loss == inf if limit == DOWN else loss <= limit


def gateways():
    """Return the active gateways of net1 to net4."""
    names = {row["_uuid"]: row["name"] for row in rows("ovn-sbctl", "chassis", "_uuid", "name")}
    ports = rows("ovn-sbctl", "port_binding", "logical_port", "chassis", where="type=chassisredirect")
    return [names.get(port["chassis"]) for port in sorted(ports, key=lambda port: port["logical_port"])]


def add_ipv6_to_the_underlay():
    """The managed bridges reach the outside through the underlay."""
    host("outside").check_output("sysctl -w net.ipv6.conf.eth0.disable_ipv6=0 && ip address replace fd42:18::1/64 dev eth0 nodad")
    directory = "/etc/systemd/system/lab-underlay.service.d"
    for number in "12":
        command = f"ip address replace fd42:18::1{number}/64 dev br-underlay nodad"
        host(f"host{number}").check_output(
            f"mkdir -p {directory} && echo '[Service]\nExecStartPost={command}' > {directory}/ipv6.conf && "
            f"systemctl daemon-reload && systemctl start openvswitch-switch lab-underlay && {command}"
        )


def start_servers():
    """Start those that do not run, as after a power loss."""
    servers = {0: ("outside", ""), **{number: ("host1", f"c{number}") for number in NETWORKS}, 11: ("host2", "q1"), 12: ("host2", "q2")}
    for number, (name, netns) in servers.items():
        enter = f"ip netns exec {netns}" if netns else ""
        host(name).check_output(
            f"systemctl is-active echo{number} || systemd-run --unit=echo{number} {enter} python3 -uc %s {7000 + number}", ECHO
        )


@contextmanager
def suspended(name, daemon):
    host(name).check_output(f"kill -STOP $(cat /run/ovn/{daemon}.pid)")
    try:
        yield
    finally:
        host(name).check_output(f"kill -CONT $(cat /run/ovn/{daemon}.pid)")


@contextmanager
def databases_stopped(names):
    units = "ovn-central ovn-northd ovn-ovsdb-server-nb ovn-ovsdb-server-sb"
    try:
        for name in names:
            host(name).check_output(f"systemctl stop {units}")
        yield
    finally:
        for name in names:
            host(name).check_output(f"systemctl start --no-block {units}")


def southbound_leader(among=CHASSIS):
    return next((name for name in among if "Role: leader" in host(name).run(f"{SOUTHBOUND} cluster/status OVN_Southbound").stdout), None)


def use_southbound_on(*names):
    """Make one of these hosts the southbound leader, and connect the ovn-controller of host1 to one of them."""

    def elect():
        if (current := southbound_leader()) and current not in names:
            with suspended(current, "ovnsb_db"):
                assert comes_true(lambda: southbound_leader(set(CHASSIS) - {current}))
        return current in names

    def connect():
        sockets = host("host1").run("ss -Htnp state established dport = 6642 | grep ovn-controller").stdout
        current = next((name for name in CHASSIS if f"{underlay(name)}:6642" in sockets), None)
        if current and current not in names:
            host(current).check_output(f"{SOUTHBOUND} ovsdb-server/reconnect")
        return current in names

    assert comes_true(lambda: elect() and connect(), 180)
