# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The sites of the upgrade scenario, and the probes that run against them."""

from __future__ import annotations

import os
import re
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from uuid import uuid4

from connections import background, staying_open
from lab import CHASSIS, PROJECT, Instance, Run, comes_true, host, playbook, rows
from loss import ANSWER, Loss, pinging

SCENARIO = PROJECT / "molecule" / "upgrade"
PACKAGES = ("ovn-central", "ovn-host", "ovn-common", "openvswitch-switch", "openvswitch-common")
OUTSIDE = "198.18.1.1"
C1, C3 = Instance("c1", "host1", "net1", "c1"), Instance("c3", "host3", "net1", "c3")
MAC_AGE = 300
NBCTL = "ovn-nbctl --no-leader-only --timeout=20"


@dataclass(frozen=True)
class Site:
    """A pair of releases, with the procedure and the order of phases that it requires."""

    suite: str
    target_suite: str
    release: str
    target_release: str
    central: tuple[str, ...]
    procedure: str
    phases: tuple[str, ...]

    @property
    def inventory(self) -> list[str]:
        return ["-i", str(SCENARIO / "inventory"), *(["-i", str(PROJECT / "molecule/lab/inventory")] if len(self.central) > 1 else [])]

    def play(self, name: str, *options: str, status: int = 0) -> Run:
        """Run a playbook and check its exit status."""
        run = playbook(name, *self.inventory, *options)
        assert run.rc == status, run.text[-5000:]
        return run

    def deploy(self, *options: str) -> None:
        """Recreate the lab with the older release, unless LAB_REUSE is set."""
        if os.environ.get("LAB_REUSE"):
            return
        for image in ("root", "base", "full"):
            subprocess.run([PROJECT / "tests/tools/lab-image", image], env={**os.environ, "LAB_SUITE": self.suite}, check=True)
        for name in ("../molecule/lab/destroy.yml", "../molecule/lab/create.yml", "../molecule/lab/prepare.yml", "site.yml"):
            self.play(name, "-e", f"lab_suite={self.suite}", *options)

    def upgrade(self, *options: str, status: int = 0, **variables: object) -> Run:
        """Run the upgrade playbook. The keyword NAME sets the variable ovn_upgrade_NAME."""
        return self.play(
            "upgrade.yml", *options, *(f"--extra-vars=ovn_upgrade_{name}={value}" for name, value in variables.items()), status=status
        )

    @contextmanager
    def pings(self, what: str) -> Iterator[Loss]:
        """Ping through a tunnel and through the gateway."""
        learned = upstream_learned()
        with pinging(C1, {"c3": C3.address("inet"), "outside": OUTSIDE}, f"{self.release} to {self.target_release}, {what}") as loss:
            yield loss
        relearned = upstream_learned()
        for target, sent in loss.sent.items():
            text = host("host1").check_output(f"cat /run/ping-{target}")
            # Before OVN 24.03.6, a MAC binding expires even while in use, which costs a packet with or without an upgrade.
            if target == "outside" and 0 < learned <= relearned - MAC_AGE and (missing := only_loss_at(text, relearned)):
                text += f"\nicmp_seq={missing} ttl="
                loss.what += f", except a packet at a binding's age of {relearned - learned:.0f} s"
            # The last requests may have been in flight when ping was stopped.
            last = max(map(int, ANSWER.findall(text)), default=0)
            if sent - last <= 3:
                loss.take(target, text.replace(f"{sent} packets", f"{last} packets"))

    def assert_runs(self, release: str) -> None:
        """Check that all daemons and schemas are the installed ones, and that nothing temporary is left."""
        for name in CHASSIS:
            ask = host(name).check_output
            ovs = ask("ovsdb-tool --version").split()[-1]
            assert f" {release}." in ask("ovn-appctl -t ovn-controller version")
            assert ovs in ask("ovs-appctl version")
            assert not re.search("overlay-ovn-upgrade|match-northd|wait-before-clear", ask("ovs-vsctl get Open_vSwitch . external_ids"))
            assert release >= "26.03" or "flow-restore-wait" not in ask("ovs-vsctl list Open_vSwitch")
            assert not ask("find /usr/sbin /run/systemd/system -name 'policy-rc.d*' -o -name overlay-ovn-upgrade.conf")
            for short in ("nb", "sb") if name in self.central else ():
                assert f" {release}." in ask("ovn-appctl -t ovn-northd version")
                assert ovs in ask(f"ovn-appctl -t /run/ovn/ovn{short}_db.ctl version")
                assert ask(f"ovsdb-client needs-conversion unix:/run/ovn/ovn{short}_db.sock /usr/share/ovn/ovn-{short}.ovsschema") == "no"
        assert "overlay_upgrade" not in rows("ovn-nbctl", "NB_Global", "external_ids")[0]["external_ids"]
        for router in rows("ovn-nbctl", "Logical_Router", "options", "external_ids"):
            assert "mac_binding_age_threshold=300" in router["options"].replace('"', "")
            assert "overlay_paused_aging" not in router["external_ids"]
        assert gateway_members() == set(CHASSIS)
        (role,) = rows("ovn-sbctl", "RBAC_Role", "permissions")
        assert all(row["_uuid"] in role["permissions"] for row in rows("ovn-sbctl", "RBAC_Permission", "_uuid"))


SITES = (
    Site("bookworm", "trixie", "23.03", "25.03", CHASSIS, "fail-safe", ("install", "databases", "schemas", "northd", "controllers")),
    Site("trixie", "sid", "25.03", "26.03", ("host1",), "rolling", ("install", "controllers", "schemas", "databases", "northd")),
)


def upstream_learned() -> float:
    """Return the time at which OVN last learned the MAC address of the upstream router, or 0."""
    bindings = rows("ovn-sbctl", "MAC_Binding", "timestamp", where=f"ip={OUTSIDE}")
    return max((int(row["timestamp"]) / 1000 for row in bindings), default=0)


def only_loss_at(text: str, moment: float) -> int | None:
    """Return the sequence number of the unanswered request within two seconds of a moment, if there is exactly one."""
    answers = re.findall(r"^\[([\d.]+)\] .* icmp_seq=(\d+) ttl=", text, re.MULTILINE)
    near = {int(number) for received, number in answers if abs(float(received) - moment) < 2}
    missing = set(range(min(near, default=0), max(near, default=0))) - near
    return missing.pop() if len(missing) == 1 else None


def gateway_members() -> set[str]:
    """Return the chassis in the HA chassis group of the network."""
    members = " ".join(
        row["ha_chassis"] for row in rows("ovn-nbctl", "HA_Chassis_Group", "name", "ha_chassis") if ":witness" not in row["name"]
    )
    return {row["chassis_name"] for row in rows("ovn-nbctl", "HA_Chassis", "_uuid", "chassis_name") if row["_uuid"] in members}


def chassis_records() -> set[str]:
    """Return the UUIDs of the chassis, which change if a chassis is deleted and registers again."""
    return {row["_uuid"] for row in rows("ovn-sbctl", "Chassis", "_uuid")}


@contextmanager
def nothing_lost() -> Iterator[None]:
    """Check that one TCP connection, the chassis records and all rows that are committed meanwhile survive."""
    records = chassis_records()
    writer = f"for i in `seq 3000`; do {NBCTL} create Address_Set name=w{uuid4().hex}_$i 2> /dev/null; sleep 1; done"
    with staying_open(("host1", "c1"), ("host3", "c3"), C3.address("inet"), 7000), background("host1", "writer", writer):
        yield
    committed = set(host("host1").check_output("cat /run/writer").split())
    assert committed
    assert committed <= {row["_uuid"] for row in rows("ovn-nbctl", "Address_Set", "_uuid")}
    assert chassis_records() == records


def new_port_works() -> bool:
    """Create a port on host3, and return whether an instance on host1 can reach it."""
    switch = next(row["name"] for row in rows("ovn-nbctl", "Logical_Switch", "name") if row["name"].endswith("-int"))
    port, mac, address = f"probe-{uuid4().hex}", "02:00:00:00:00:99", "10.10.1.99"
    host("host1").check_output(f"{NBCTL} lsp-add {switch} {port} -- lsp-set-addresses {port} '{mac} {address}'")
    try:
        host("host3").check_output(
            f"ip netns add probe && ip link add probe up type veth peer eth0 address {mac} netns probe && ip -n probe link set eth0 up && "
            f"ip -n probe address add {address}/24 dev eth0 && ovs-vsctl add-port br-int probe -- set Interface probe external_ids:iface-id={port}"
        )
        return comes_true(lambda: C1.pings(address), 20)
    finally:
        host("host3").run("ovs-vsctl del-port probe; ip link delete probe; ip netns delete probe")
        host("host1").check_output(f"{NBCTL} lsp-del {port}")


def failover_works() -> bool:
    """Freeze the userspace datapath of the active gateway, and return whether another gateway takes over."""
    host("host2").check_output("systemctl kill --signal=STOP ovs-vswitchd")
    try:
        return comes_true(lambda: C1.pings(OUTSIDE), 30)
    finally:
        host("host2").check_output("systemctl kill --signal=CONT ovs-vswitchd")
        preferred = rows("ovn-sbctl", "Chassis", "_uuid", where="name=host2")[0]["_uuid"]
        assert comes_true(lambda: rows("ovn-sbctl", "Port_Binding", "type", where=f"type=chassisredirect chassis={preferred}"), 90)
        assert comes_true(lambda: " 0% packet loss" in C1.run(f"ping -q -c 25 -i 0.2 {OUTSIDE}").stdout, 90)
