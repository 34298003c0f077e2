# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Incus and LXD use the collection's OVN, and the collection then takes their networks over. The tests run in order."""

from __future__ import annotations

import json
import shlex
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass
from pathlib import Path

import pytest
from lab import PROJECT, STATE, Instance, Run, comes_true, host, rows, run_playbook_command
from loss import Loss, pinging

SCENARIO = Path(__file__).parents[1]
TABLES = (
    "Logical_Switch",
    "Logical_Switch_Port",
    "Logical_Router",
    "Logical_Router_Port",
    "NAT",
    "ACL",
    "Port_Group",
    "Address_Set",
    "DNS",
    "DHCP_Options",
    "Load_Balancer",
    "HA_Chassis_Group",
    "HA_Chassis",
    "Logical_Router_Policy",
    "Logical_Router_Static_Route",
)


@dataclass(frozen=True)
class Daemon:
    """A daemon with the resources of files/create-networks. `upstream` is the host that has the uplink's gateway address."""

    product: str
    cli: str
    admin: str
    host: str
    number: int
    upstream: str

    @property
    def imported(self) -> Path:
        return STATE / f"import-{self.product}"

    @property
    def inventory(self) -> tuple[str, ...]:
        return "--inventory", str(self.imported / "inventory.yml")

    def run(self, arguments: str) -> str:
        return host(self.host).check_output(f"timeout 120 {self.cli} {arguments} < /dev/null")

    def instance(self, name: str, project: str = "default") -> Instance:
        """Return a running instance once it has an address from OVN's DHCP server."""
        name = self.cli[0] + name
        pid = json.loads(self.run(f"query /1.0/instances/{name}/state?project={project}"))["pid"]
        found = Instance(name, self.host, "", f"{project}-{name}")
        host(self.host).check_output(f"ip netns delete {found.netns}; ip netns attach {found.netns} {pid}")
        found.output("ethtool -K eth0 tx off")  # The userspace datapath does not complete checksums.
        assert comes_true(lambda: found.output("ip -4 route show default"), 60), name
        return found

    def check_traffic(self) -> None:
        """Verify switching, the peering, the ACL, DNS, NAT, the forward and the load balancer with packets."""
        web, client, blue = self.instance("web"), self.instance("client"), self.instance("client", "blue")
        address, curl = f"10.{self.number}.1.10", "curl --silent --max-time 3"
        assert comes_true(lambda: client.pings(address) and client.pings(f"198.18.{self.number}.1"))
        assert client.output(f"{curl} {address}:80").strip() == web.name
        assert blue.output(f"{curl} {address}:81").strip() == web.name
        assert client.run(f"{curl} {address}:81").rc != 0
        dig = f"dig +short +noedns @198.18.{self.number}.1 {web.name}.{self.product}"
        assert comes_true(lambda: client.run(dig).stdout.strip() == address), host("host1").check_output(
            "ovn-nbctl list DNS; ovn-nbctl --columns=name,dns_records list Logical_Switch"
        )
        for last in (210, 211) if self.product == "incus" else (210,):
            assert host(self.upstream).check_output(f"{curl} 198.18.{self.number}.{last}:8080") == web.name

    def release(self) -> int:
        script = str(self.imported / "release-{{ inventory_hostname }}.sh")
        return run_playbook_command(["ansible", "--inventory", str(SCENARIO / "inventory"), self.host, "-m", "script", "-a", script]).rc

    @contextmanager
    def pings(self, what: str) -> Iterator[Loss]:
        targets = {
            "instance": f"10.{self.number}.1.10",
            "uplink": f"198.18.{self.number}.1",
            "peer": self.instance("client", "blue").address("inet"),
        }
        with pinging(self.instance("client"), targets, f"{self.product}, {what}") as loss:
            yield loss
        print(loss)


DAEMONS = (Daemon("incus", "incus", "incus admin", "host1", 1, "outside"), Daemon("lxd", "lxc", "lxd", "host2", 2, "host2"))
each_daemon = pytest.mark.parametrize("daemon", DAEMONS, ids=lambda daemon: daemon.host)


def play(name: str, *options: str, fails: bool = False, **variables: object) -> Run:
    run = run_playbook_command(
        [
            "ansible-playbook",
            "-v",
            "--inventory",
            str(SCENARIO / "inventory"),
            *options,
            "--extra-vars",
            json.dumps(variables),
            str(PROJECT / "playbooks" / f"{name}.yml"),
        ]
    )
    (STATE / f"{name}.log").write_text(run.text)
    assert bool(run.rc) == fails, run.text[-5000:]
    return run


def northbound() -> list[str]:
    lists = " ".join(f"-- list {table}" for table in TABLES)
    return sorted(host("host1").check_output(f"ovn-nbctl --no-leader-only --format=csv {lists}").splitlines())


@each_daemon
def test_daemon_creates_working_networks(daemon: Daemon) -> None:
    assert daemon.run("config get network.ovn.northbound_connection").startswith("ssl:")
    host(daemon.host).check_output(f"sh -c {shlex.quote((SCENARIO / 'files' / 'create-networks').read_text())} - {daemon.cli}")
    daemon.check_traffic()


def test_site_pruning_and_drift_ignore_the_networks_of_the_daemons() -> None:
    before = northbound()
    play("site", ovn_networks=[{"name": "ours", "ipv4_address": "10.3.0.1/24"}])
    assert northbound() != before
    play("site", ovn_prune=True, ovn_prune_allow_empty=True, ovn_prune_max_deletes="100%")
    assert northbound() == before
    run = play("site")
    assert not any(run.changed.values()) and "overlay.ovn.lxd :" not in run.text
    assert not any(play("drift").changed.values())


def test_a_deleted_certificate_link_is_reported_and_repaired() -> None:
    host("host2").check_output("rm /etc/ovn/key_host")
    assert "lxd-connection" in play("status", fails=True).text
    assert play("site").changed["host2"] and host("host2").file("/etc/ovn/key_host").exists


def test_daemons_work_after_a_ca_rotation() -> None:
    before = [host(daemon.host).check_output("cat /etc/ovn/ovn-central.crt") for daemon in DAEMONS]
    with ExitStack() as stack:
        losses = [stack.enter_context(daemon.pings("CA rotation")) for daemon in DAEMONS]
        play("rotate", ovn_rotate="authorities")
    for daemon, authority, loss in zip(DAEMONS, before, losses):
        assert authority not in host(daemon.host).check_output("cat /etc/ovn/ovn-central.crt")
        # Incus 6.0.4 loses the DNS name of a restarted instance (https://github.com/lxc/incus/pull/2511), so the server keeps running.
        daemon.run(f"restart --force {daemon.cli[0]}client")
        daemon.check_traffic()
        loss.require_below(3)


def test_teardown_is_rejected_while_the_daemons_have_networks() -> None:
    run = play("teardown", "-e", "ovn_teardown_confirm=true", fails=True)
    assert "ovn_lxd_force" in run.text and not any(run.changed.values())


@each_daemon
def test_import_changes_nothing(daemon: Daemon) -> None:
    before = northbound()
    run = play("import_lxd", "--diff", ovn_hosts=daemon.host, ovn_lxd_import_dir=str(daemon.imported))
    assert "boot.priority" in run.text and "c2VjcmV0" not in run.text
    assert not any(play("import_lxd", ovn_hosts=daemon.host, ovn_lxd_import_dir=str(daemon.imported)).changed.values())
    play("site", *daemon.inventory, "--check", "--diff")
    assert daemon.release() != 0, "the release script must not run before the takeover"
    assert northbound() == before


@each_daemon
def test_takeover_keeps_traffic_flowing(daemon: Daemon) -> None:
    ports = rows("ovn-nbctl", "Logical_Switch_Port", "_uuid")
    remaining = "lxd_only" if daemon.product == "incus" else "nobody"
    # LXD's inventory lists none of the networks that the same origin has taken over from Incus, which needs a confirmation.
    confirmed = ("-e", "ovn_prune_allow_empty=true") if daemon.product == "lxd" else ()
    client, undeclared, web = daemon.instance("client"), f"10.{daemon.number}.1.99", f"10.{daemon.number}.1.10"
    assert comes_true(lambda: client.pings_from(undeclared, web))
    with daemon.pings("takeover") as loss:
        play("site", *daemon.inventory, *confirmed, "--diff", ovn_accept_format=9)
        assert daemon.release() == 0
        play("site", *daemon.inventory, *confirmed, ovn_lxd_group=remaining)
        host(daemon.host).check_output(f"systemctl stop {daemon.product}.service")
    assert {row["_uuid"] for row in ports} <= {row["_uuid"] for row in rows("ovn-nbctl", "Logical_Switch_Port", "_uuid")}
    assert "network.ovn" not in daemon.run("config show")
    assert ",ovn," not in daemon.run("network list --format csv")
    daemon.check_traffic()
    assert not client.pings_from(undeclared, web)
    assert daemon.release() == 0
    imported = (daemon.imported / "inventory.yml").read_text()
    play("import_lxd", fails=True, ovn_hosts=daemon.host, ovn_lxd_import_dir=str(daemon.imported))
    assert (daemon.imported / "inventory.yml").read_text() == imported
    assert not any(play("site", *daemon.inventory, ovn_lxd_group=remaining).changed.values())
    loss.require_below(3)


@each_daemon
def test_networks_survive_a_full_shutdown_of_the_daemon(daemon: Daemon) -> None:
    there, address = host(daemon.host), daemon.instance("client").address("inet")
    gateways = rows("ovn-nbctl", "HA_Chassis", "_uuid")
    there.check_output(f"ip -all netns delete; {daemon.admin} shutdown")
    assert len(rows("ovn-nbctl", "HA_Chassis", "_uuid")) == len(gateways)
    if daemon.upstream == "outside":
        host("outside").check_output("ping -c 3 -i 0.2 198.18.1.100")
    there.check_output(f"systemctl restart {daemon.product}.service")
    daemon.run(f"""query --wait --request PUT --data '{{"restore": "before"}}' /1.0/instances/{daemon.cli[0]}stopped""")
    for project in ("default", "blue"):
        daemon.run(f"start --all --project {project}")
    assert comes_true(lambda: daemon.run("list --all-projects --format csv --columns s").split() == ["RUNNING"] * 4, 60)
    if daemon.product == "lxd":  # LXD has recreated its bridge, without the uplink's veth pair.
        there.check_output("cd /etc/systemd/system && systemctl restart overlay-ovn-uplink-*.service")
    # Unlike the kernel datapath, the lab's userspace datapath does not notice that an interface was recreated.
    there.check_output("ethtool -K lxdbr0 tx off; systemctl restart openvswitch-switch")
    there.check_output("for link in /sys/class/net/veth* /sys/class/net/ovn* eth1; do ip link set ${link##*/} up; done")
    daemon.check_traffic()
    assert daemon.instance("client").address("inet") == address
    assert daemon.instance("stopped").pings(address)


def test_teardown_disconnects_the_daemons() -> None:
    play("site", "--tags", "ovn_lxd")
    assert all("network.ovn" in daemon.run("config show") for daemon in DAEMONS)
    play("teardown", "-e", "ovn_teardown_confirm=true", *DAEMONS[0].inventory)
    for daemon in DAEMONS:
        assert "network.ovn" not in daemon.run("config show")
        assert not host(daemon.host).check_output("find /etc/ovn -maxdepth 1 -type l")
        assert not host(daemon.host).file("/etc/overlay-ovn/lxd.json").exists
    assert not [line for line in northbound() if "incus-net" in line]
    assert "incusovn1" not in host("host1").check_output("ovs-vsctl list-br")
