# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Each kind of instance, set up with the words of the guide, answers; and does so again when its own tool has started it anew."""

from __future__ import annotations

import json
import os
import shutil
import uuid
from pathlib import Path

import pytest
from guides import GUIDES, blocks
from lab import PROJECT, Instance, ask, comes_true, first_process, host, playbook, rows, variables

GUIDE = "".join((GUIDES / f"guide_{page}.rst").read_text() for page in ("instances", "virtual_machines"))
INVENTORY = Path(__file__).parents[2] / "inventory"
PINGER = Instance("p", "host1", "net1", "p")
FILES = Path(os.environ.get("OVN_CACHE", PROJECT / ".cache")) / "vm" / os.environ.get("LAB_SUITE", "trixie")
_SERVICE, NSPAWN, NSPAWN_UNIT = blocks(GUIDE, "ini")
# The lab's datapath does not notice a link that is replaced, as the guide says.
NOTICE = "systemctl restart openvswitch-switch"
DOMAIN = """<domain type='qemu'><name>{name}</name><memory unit='MiB'>256</memory><cpu><model>qemu64</model><feature policy='disable' name='cx16'/></cpu>
<os><type arch='x86_64' machine='q35'>hvm</type><kernel>/srv/vmlinuz</kernel><initrd>/srv/guest.cpio.gz</initrd>
<cmdline>console=ttyS0 quiet nokaslr no_timer_check mitigations=off</cmdline></os><features><acpi/></features>
<devices><serial type='null'/>{interface}</devices></domain>"""


def put(path: str, text: str) -> None:
    host("host4").check_output(f"mkdir -p {Path(path).parent} && printf '%%s\\n' %s > {path}", text)


def lives(address: str, start: str, stop: str, seconds: int = 60) -> None:
    for _time in range(2):
        host("host4").check_output(start)
        assert comes_true(lambda: PINGER.pings(address), seconds), start
        host("host4").check_output(stop)


@pytest.fixture(scope="module", autouse=True)
def _prepared() -> None:
    for name in ("vmlinuz", "guest.cpio.gz"):
        shutil.copy(FILES / name, f"/proc/{first_process('host4')}/root/srv")
    assert comes_true(PINGER.addresses)


def test_podman() -> None:
    """The namespace answers without it, so the container has to ping."""
    assert comes_true(lambda: PINGER.pings("10.10.1.11"), 60)
    podman = "podman --runtime=runc --storage-driver=vfs --cgroup-manager=cgroupfs"
    nested = "--cap-add=NET_RAW --volume /sys/fs/cgroup:/sys/fs/cgroup:ro --ulimit=host --rootfs /srv/guest"
    options = GUIDE.partition("podman run --detach ")[2].partition(" IMAGE")[0]
    host("host4").check_output(f"{podman} create {options} {nested} /bin/ping -c 2 {PINGER.address('inet')}")
    for _time in range(2):
        assert "2 packets received" in host("host4").check_output(f"{podman} start --attach web")
    host("host4").check_output(f"{podman} rm web")


def test_lxc() -> None:
    put("/var/lib/lxc/c1/config", "\n".join(["lxc.rootfs.path = /srv/guest", "lxc.apparmor.profile = unconfined", *blocks(GUIDE, "text")]))
    lives(
        "10.10.1.13",
        f"systemd-run --scope --property=Delegate=yes lxc-start c1 && {NOTICE} && ip link set c1-host up",
        "lxc-stop --kill c1",
    )


def test_systemd_nspawn() -> None:
    own = "[Exec]\nPrivateUsers=no\nKillSignal=SIGKILL\nEnvironment=MAC=00:16:3e:00:00:02\n"
    put("/etc/systemd/nspawn/n1.nspawn", own + NSPAWN.replace("c1", "n1"))
    put("/etc/systemd/system/systemd-nspawn@n1.service.d/up.conf", NSPAWN_UNIT.replace("c1", "n1"))
    host("host4").check_output("cp -a /srv/guest /var/lib/machines/n1")
    lives("10.10.1.14", f"systemctl start systemd-nspawn@n1 && {NOTICE}", "systemctl stop systemd-nspawn@n1")


def test_libvirt_opens_our_tap() -> None:
    put("/srv/vm1.xml", DOMAIN.format(name="vm1", interface=blocks(GUIDE, "xml")[0]))
    lives("10.10.1.12", "virsh create /srv/vm1.xml", "virsh destroy vm1", 300)


def test_a_libvirt_guest_cannot_use_an_undeclared_address() -> None:
    """The guest keeps its lease while its NIC is given other addresses."""
    (domain,) = (each for each in variables(INVENTORY)["ovn_instances"] if each["name"] == "domain")

    def renumber(**options: object) -> None:
        changed = {**domain, "nics": [{**domain["nics"][0], "ipv4_address": "10.10.1.16", **options}]}
        instances = [changed if each["name"] == "domain" else each for each in variables(INVENTORY)["ovn_instances"]]
        run = playbook("instances.yml", "--inventory", str(INVENTORY), "-e", json.dumps({"ovn_instances": instances, "ovn_only": "domain"}))
        assert run.rc == 0, run.text[-4000:]

    host("host4").check_output("virsh create /srv/vm1.xml")
    try:
        assert comes_true(lambda: PINGER.pings("10.10.1.12"), 300)
        renumber()
        assert comes_true(lambda: not PINGER.pings("10.10.1.12"))
        renumber(shared_addresses=["10.10.1.12"])
        assert comes_true(lambda: PINGER.pings("10.10.1.12"), 60)
    finally:
        host("host4").run("virsh destroy vm1")


def test_libvirt_makes_the_tap_for_our_port() -> None:
    name, mac, (dhcp,) = str(uuid.uuid4()), "52:54:00:00:00:02", rows("ovn-nbctl", "dhcp_options", "_uuid", where="cidr=10.10.1.0/24")
    port = {"name": name, "switch": "overlay-net1-ls-int", "wait": "hv"}
    ask(INVENTORY, "overlay.ovn.logical_switch_port", **port, addresses=[f"{mac} 10.10.1.15"], dhcpv4_options=dhcp["_uuid"])
    put(
        "/srv/vm2.xml",
        DOMAIN.format(
            name="vm2",
            interface=(
                f"<interface type='bridge'><mac address='{mac}'/><source bridge='br-int'/><model type='virtio'/>"
                f"<virtualport type='openvswitch'><parameters interfaceid='{name}'/></virtualport></interface>"
            ),
        ),
    )
    lives("10.10.1.15", "virsh create /srv/vm2.xml", "virsh destroy vm2", 300)
    ask(INVENTORY, "overlay.ovn.logical_switch_port", **port, state="absent")


def test_deleted_instances_leave_nothing_behind() -> None:
    gone = [{**each, "state": "absent"} for each in variables(INVENTORY)["ovn_instances"] if each["host"] == "host4"]
    told = {"ovn_instances": gone, "ovn_only": [each["name"] for each in gone]}
    run = playbook("instances.yml", "--inventory", str(INVENTORY), "-e", json.dumps(told))
    assert run.rc == 0, run.text[-4000:]
    assert {row["name"] for row in rows("ovn-nbctl", "logical_switch_port", "name", where="type='\"\"'") if "-net1-" in row["name"]} == {
        "overlay-net1-instance-p-eth0"
    }
    left = (
        "ovs-vsctl list Interface | grep iface-id; ls /etc/systemd/system | grep overlay-ovn | grep -v underlay-firewall; "
        "ip -oneline link | grep -E 'tap|vnet|-host|netns web'"
    )
    assert not host("host4").run(left).stdout
