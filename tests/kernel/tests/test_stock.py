# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The README's quick start on an emulated machine with Debian's kernel. Each test continues where the previous one ended."""

from __future__ import annotations

import hashlib
import os
import subprocess
import sys
from contextlib import ExitStack
from itertools import permutations
from pathlib import Path

import pytest
from conftest import HERE, comes_true

FILES, STATE = Path(os.environ.get("STOCK_FILES", "")), Path(os.environ.get("KERNEL_STATE", ""))
NETNS = f"{os.environ.get('LAB_NAME')}-kernel"
CONTENT = os.urandom(2_000_000)
MACHINE = [
    "timeout",
    "7200",
    "qemu-system-x86_64",
    "-accel",
    "tcg",  # a nested KVM can start the machine and then fail to run its kernel
    "-m",
    "2048",
    "-nodefaults",
    "-display",
    "none",
    "-serial",
    f"file:{STATE}/console",
    "-kernel",
    FILES / "tree/vmlinuz",
    "-initrd",
    FILES / "tree/initrd.img",
    "-append",
    "root=/dev/vda rw console=ttyS0 net.ifnames=0 mitigations=off",
    "-drive",
    f"file={FILES}/root.ext4,format=raw,if=virtio,snapshot=on",
    "-nic",
    "tap,ifname=wire,script=no,downscript=no,model=virtio-net-pci",
    "-device",
    "virtio-rng-pci",
]
# Cables connect eth1 to eth2, and eth3 to eth4.
for port, hub in enumerate((1, 1, 2, 2), 1):
    MACHINE += ["-netdev", f"hubport,id=port{port},hubid={hub}", "-device", f"virtio-net-pci,netdev=port{port},romfile="]
# The namespaces that stand for machines on two further networks of the host: the host's interface, their own, and the network.
NEIGHBORS = {"public": ("eth1", "eth2", "198.18.1"), "private": ("eth3", "eth4", "198.18.2")}
RESOLVER = [
    "chroot",
    FILES / "tree",
    "dnsmasq",
    "--no-daemon",
    "--no-resolv",
    "--no-hosts",
    "--local=/#/",
    "--host-record=www.example.com,198.18.0.1",
]
WEB_SERVER = [sys.executable, "-m", "http.server", "--bind", "198.18.0.1", "--directory", STATE, "80"]


def ssh(script):
    return subprocess.run(
        [HERE / "ssh", "-i", FILES / "key", "-o", "ConnectTimeout=60", "admin@198.18.0.11", "sudo sh -e"],
        input=script,
        capture_output=True,
        text=True,
        timeout=900,
        check=False,
    )


def sh(script):
    done = ssh(script)
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout.strip()


def quick_start(steps):
    connection = {
        "ANSIBLE_SSH_EXECUTABLE": str(HERE / "ssh"),
        "ANSIBLE_SSH_TRANSFER_METHOD": "piped",
        "ANSIBLE_SSH_CONTROL_PATH_DIR": str(STATE),
    }
    login = ["ansible_user=admin", f"ansible_private_key_file={FILES}/key", "ansible_ssh_timeout=120"]
    done = subprocess.run(
        [HERE.parent / "tools/quick-start", "--ssh=198.18.0.11", f"--steps={steps}", *login],
        env=os.environ | connection,
        stdin=subprocess.DEVNULL,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        text=True,
        timeout=3000,
        check=False,
    )
    assert done.returncode == 0, done.stdout[-5000:]
    return done.stdout


def wait_for_boot():
    ready = "test ! -e /run/previous-boot; systemctl is-system-running --wait"
    assert comes_true(lambda: ssh(ready).stdout.strip() in ("running", "degraded"), 1200), (STATE / "console").read_text(errors="replace")[
        -3000:
    ]
    # ifupdown-pre only waits for udev, and its time limit is too short for a busy emulator.
    assert [line for line in sh("systemctl --failed --no-legend").splitlines() if "ifupdown-pre" not in line] == []


def downloads(prefix="ip netns exec c1"):
    return hashlib.sha256(CONTENT).hexdigest() in sh(f"{prefix} curl -s --max-time 60 http://www.example.com/file | sha256sum")


def save_journal() -> None:
    """Save the journal of both boots, which tests/tools/test-kernel prints after a failure."""
    done = ssh("journalctl --no-pager --output=short-precise")
    (STATE / "journal").write_text(done.stdout + done.stderr)


@pytest.fixture(scope="module", autouse=True)
def _machine():
    """Start the machine and its router, which has no route to the overlay. `kernel-lab down` deletes the namespace and the files."""
    STATE.mkdir(parents=True)
    (STATE / "file").write_bytes(CONTENT)
    subprocess.run(["ip", "netns", "add", NETNS], check=True)
    subprocess.run(
        ["ip", "-n", NETNS, "-batch", "-"],
        text=True,
        check=True,
        input="link set lo up\ntuntap add wire mode tap\naddress add 198.18.0.1/24 dev wire\nlink set wire up\n",
    )
    with ExitStack() as stack:
        for command in (MACHINE, RESOLVER, WEB_SERVER):
            process = stack.enter_context(subprocess.Popen(["nsenter", f"--net=/run/netns/{NETNS}", *command], stdin=subprocess.DEVNULL))
            stack.callback(process.terminate)
        stack.callback(save_journal)
        wait_for_boot()
        yield


def test_quick_start():
    warnings = [line for line in quick_start("site,packets").splitlines() if "WARNING" in line]
    assert not warnings
    assert "system@ovs-system" in sh("ovs-appctl dpctl/dump-dps")
    assert downloads()


def test_reboot_causes_no_drift():
    ssh("touch /run/previous-boot; systemctl --no-block reboot")
    wait_for_boot()
    assert comes_true(downloads, 300), sh("journalctl --boot --priority=warning --output=cat _PID=1")
    quick_start("drift")


def pings(space, address, options=""):
    return sh(f"ip netns exec {space} ping -q -c 1 -w 10 {options} {address} >&2 && echo answered || true") == "answered"


@pytest.fixture
def _neighbors():
    """Connect two machines that use the host as their gateway."""
    for space, (own, other, network) in NEIGHBORS.items():
        sh(f"""
            ip address add {network}.1/24 dev {own}; ip link set {own} up
            ip netns add {space}; ip link set {other} netns {space}
            ip -n {space} address add {network}.2/24 dev {other}; ip -n {space} link set {other} up
            ip -n {space} route add default via {network}.1
        """)
        assert pings(space, f"{network}.1")
    yield
    for space, (own, other, _network) in NEIGHBORS.items():
        sh(f"ip -n {space} link set {other} netns $$; ip netns delete {space}; ip address flush {own}; ip link set {own} down")


@pytest.mark.usefixtures("_neighbors")
def test_the_host_does_not_route_between_physical_interfaces():
    assert not pings("public", "198.18.2.2") and not pings("private", "198.18.1.2")
    assert pings("public", "198.18.2.1") and pings("c1", "198.18.2.2")
    sh("nft delete $(nft list tables | grep overlay_ovn_bridge_)")
    assert pings("public", "198.18.2.2")
    sh("nft -f /etc/overlay-ovn/bridges/*.nft")
    assert not pings("public", "198.18.2.2")

    sh("""nft 'table ip own { chain out { type nat hook postrouting priority 100; iifname "eth3" oifname "eth1" masquerade; }; }'""")
    assert pings("private", "198.18.1.2") and not pings("public", "198.18.2.2")
    sh("nft delete table ip own")


@pytest.mark.usefixtures("_neighbors")
def test_the_host_does_not_route_into_the_subnet_of_the_bridge():
    router = "10.173.0.100"
    assert not pings("public", router)
    sh("nft flush chain $(nft list tables | sed -n 's/^table //; /overlay_ovn_bridge_/p') inbound")
    assert pings("public", router)
    sh("nft -f /etc/overlay-ovn/bridges/*.nft")


@pytest.mark.usefixtures("_neighbors")
def test_a_later_vlan_counts_as_a_physical_interface():
    for place, parent, number in (("", "eth1", 1), ("-n public", "eth2", 2)):
        sh(f"ip {place} link add link {parent} name vlan7 up type vlan id 7; ip {place} address add 198.18.7.{number}/24 dev vlan7")
    sh("ip -n public route add 198.18.2.0/24 via 198.18.7.1")
    assert pings("public", "198.18.2.1") and not pings("public", "198.18.2.2")
    sh("ip link delete vlan7; ip -n public link delete vlan7")


@pytest.mark.usefixtures("_neighbors")
def test_the_host_routes_policy_based_ipsec():
    """The public machine is the other end of a tunnel to the private network."""
    sh("ip -n public address add 198.18.8.2/32 dev eth2; ip route add 198.18.8.0/24 via 198.18.1.2")
    ends = {"": ("198.18.1.1", "198.18.2.0/24"), "-n public": ("198.18.1.2", "198.18.8.0/24")}
    for sender, receiver in permutations(ends):
        (source, source_subnet), (target, target_subnet) = ends[sender], ends[receiver]
        tunnel = f"src {source} dst {target} proto esp"
        for place, direction in ((sender, "out"), (receiver, "in" if receiver else "fwd")):
            sh(f"""
                ip {place} xfrm state add {tunnel} spi 1000 mode tunnel aead 'rfc4106(gcm(aes))' 0x{"1" * 40} 128
                ip {place} xfrm policy add src {source_subnet} dst {target_subnet} dir {direction} tmpl {tunnel} mode tunnel
            """)
    assert pings("public", "198.18.2.2", "-I 198.18.8.2") and pings("private", "198.18.8.2")
    assert not pings("public", "198.18.2.2")
    sh("ip xfrm policy flush; ip xfrm state flush")


def test_teardown():
    quick_start("teardown")
    assert not sh("ip netns") and "ovnbr0" not in sh("ip link; nft list ruleset; find /etc/systemd/system")
    assert sh("sysctl -n net.ipv4.ip_forward") == "0" and downloads("")
