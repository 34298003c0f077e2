# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Live migration with virsh, on a site with RBAC. The tests run in order."""

from __future__ import annotations

import json
import shutil
import subprocess
from collections.abc import Iterator
from dataclasses import replace
from functools import partial
from pathlib import Path
from typing import Any

import pytest
from lab import LAB, PROJECT, STATE, Run, ask, first_process, host, playbook, rows, variables
from migration import Guest
from test_vm import FILES, TAP

INVENTORY = Path(__file__).parents[2] / "inventory"
MACHINE, *OTHERS = (each for each in variables(INVENTORY)["ovn_instances"] if each["host"] != "host4")
HOSTS = ("host1", "host2")
GUEST = Guest(lambda name, command: host(name).check_output(command), "host3")


def run(name: str, *hosts: str, fails: bool = False, machine: dict = MACHINE, **more: Any) -> Run:
    """Run a playbook with the machine's host and migrate_to. Without hosts, the inventory lacks the machine."""
    machines = [{**machine, **dict(zip(("host", "migrate_to"), hosts))}] if hosts else []
    done = playbook(f"{name}.yml", "-i", str(INVENTORY), "-e", json.dumps({"ovn_instances": machines + OTHERS, **more}))
    (STATE / f"{name}.log").write_text(done.text, encoding="utf-8")
    assert bool(done.rc) == fails, done.text[-4000:]
    return done


def taps() -> list[str]:
    return [name for name in HOSTS if host(name).run(f"ip link show dev {TAP}").rc == 0]


@pytest.fixture(scope="module", autouse=True)
def _guest() -> Iterator[None]:
    assert {"role": "ovn-controller"} in rows("ovn-sbctl", "Connection", "role")
    for name in HOSTS:
        GUEST.install(name, f"{LAB}-{name}", FILES.name)
        for file in ("vmlinuz", "guest.cpio.gz"):
            shutil.copy(FILES / file, f"/proc/{first_process(name)}/root/srv")
    try:
        GUEST.start()
        yield
    finally:
        for name in HOSTS:
            host(name).run("virsh destroy vm1")


def test_preparation_loses_nothing() -> None:
    assert GUEST.outage(lambda: run("site", "host1", "host2")) == 0
    assert not any(run("site", "host1", "host2").changed.values())


def test_completion_is_refused_before_the_move() -> None:
    run("instances", "host2", fails=True, ovn_only="vm1")
    assert taps() == list(HOSTS)


def test_traffic_follows_the_machine() -> None:
    assert GUEST.migrate("host1", "host2") <= 0.5
    (found,) = ask(INVENTORY, "overlay.ovn.reachability", expectations=[{"from": "client", "to": "vm1"}])["expectations"]
    assert found["connections"][0]["chassis"] == ["host3", "host2"]


def test_status_reports_the_unfinished_migration() -> None:
    assert "migration-unfinished" in run("status", "host1", "host2").text


def test_destination_is_not_detached_after_the_move() -> None:
    run("instances", "host1", fails=True, ovn_only="vm1")
    for option in ("ovn_evacuate_services", "ovn_evacuate_nics"):
        assert "vm1" in run("evacuate", "host1", "host2", fails=True, ovn_hosts="host2", **{option: "stop"}).text.partition("fatal:")[2]
    assert taps() == list(HOSTS)


def test_one_run_completes_and_prepares_the_reverse_migration() -> None:
    assert GUEST.outage(lambda: run("instances", "host2", "host1", ovn_only="vm1")) <= 0.5
    assert GUEST.migrate("host2", "host1") <= 0.5


def test_completion_detaches_the_source() -> None:
    assert GUEST.outage(lambda: run("site", "host1")) <= 0.5
    assert taps() == ["host1"]
    assert "rarp" not in str(rows("ovn-nbctl", "Logical_Switch_Port", "options"))


def test_cancellation_detaches_the_destination() -> None:
    run("instances", "host1", "host2", ovn_only="vm1")
    assert GUEST.outage(lambda: run("instances", "host1", ovn_only="vm1")) == 0
    assert taps() == ["host1"]


def test_migration_on_the_lan_keeps_full_size_packets_and_the_acl() -> None:
    """The LAN's router is the DHCP server and the client."""
    guest = replace(GUEST, client="outside", address="198.18.1.21", ping_size=1472)
    nic = {**MACHINE["nics"][0], "network": "lan-vm1", "ipv4_address": guest.address, "security_acls": ["echo"]}
    on_lan = partial(run, "instances", machine={**MACHINE, "nics": [nic]}, ovn_only="vm1")
    subprocess.run([PROJECT / "tests/tools/lab-packages", f"{LAB}-outside", FILES.name, "dnsmasq-base"], check=True)
    host("outside").check_output(
        "apt-get -qy install --no-install-recommends dnsmasq-base && ip netns attach client 1 && systemd-run -G -u dhcp dnsmasq "
        f"--keep-in-foreground --port=0 --dhcp-range=198.18.1.0,static --dhcp-host={nic['hwaddr']},{guest.address}"
    )
    host("host1").check_output(f"virsh destroy vm1 && ip link delete {TAP}")
    on_lan("host1")
    guest.start()
    assert guest.outage(lambda: on_lan("host1", "host2")) <= 0.5
    assert guest.migrate("host1", "host2") <= 0.5
    assert (guest.probe(7), guest.probe(8)) == ("open", "silent")
    assert guest.outage(lambda: on_lan("host2")) <= 0.5
    assert (guest.probe(7), guest.probe(8), taps()) == ("open", "refused", ["host2"])
    host("host2").check_output("virsh destroy vm1")
    run("instances", "host1", ovn_only="vm1")


def test_pruning_detaches_both_hosts() -> None:
    run("instances", "host1", "host2", ovn_only="vm1")
    run("site", ovn_prune=True, ovn_prune_max_deletes="100%")
    assert not taps()
    # The scenario's teardown must also find the destination, which its inventory does not name.
    run("instances", "host1", "host2", ovn_only="vm1")
    assert taps() == list(HOSTS)
