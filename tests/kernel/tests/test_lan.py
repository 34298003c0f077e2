# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Provider networks, from the manual's example. host3 is the LAN's router. Each test continues where the previous one ended."""

from __future__ import annotations

import json
import os
import re
import subprocess
import time
from contextlib import contextmanager, nullcontext
from dataclasses import replace
from pathlib import Path
from shlex import quote
from statistics import median

import stored_data
import yaml
from conftest import HERE, address, comes_true, run
from guides import GUIDES, blocks
from migration import Guest
from test_containers import DOCKER_CONFIG, INSTALL
from test_home import lab

FILES, STATE = Path(os.environ["KERNEL_FILES"]), Path(os.environ["KERNEL_STATE"])
GUIDE = (GUIDES / "guide_lan.rst").read_text(encoding="utf-8")
EXAMPLE, POOLS, COMPOSE, FIREWALL = map(yaml.safe_load, blocks(GUIDE, "yaml"))
ENABLE_FILTERING, ALLOW_VLANS = re.findall(r"host1# (.+)", GUIDE)
PACKAGES = {
    "host1": "busybox-static crun docker-cli docker-compose docker.io iptables keepalived nftables podman qemu-system-x86 runc",
    "host2": "avahi-daemon busybox-static iperf3 keepalived nftables qemu-system-x86",
    "host3": "avahi-daemon avahi-utils busybox-static dbus dnsmasq-base iperf3",
}
# The physical port carries one VLAN more than the uplink.
FILTERING_BRIDGE = f"""ip link add br1 up type bridge; ip link set eth5 master br1 up
{ENABLE_FILTERING.replace("br0", "br1")}; {ALLOW_VLANS.replace("eth0", "eth5")}; bridge vlan add dev eth5 vid 30"""
# The ACL of the firewalls allows this port, but nothing listens on it.
CLOSED_PORT = 81
VLANS = """for vlan in 10 20 30; do ip link add link {parent} name vlan$vlan up type vlan id $vlan
ip address add 198.18.$vlan.{host}/24 dev vlan$vlan; ip address add fd42:18:$vlan::{host}/64 dev vlan$vlan nodad; done"""
# These commands also run at each boot. eth2 is the LAN, eth3 a trunk, eth4 an office network, and eth5 the trunk of the firewalls.
WIRING = {
    "host1": f"""{FILTERING_BRIDGE}
ip link add br0 type bridge; ip link set eth2 master br0 up; ip link set br0 up
ip address add 198.18.1.11/24 dev br0; sysctl net.bridge.bridge-nf-call-iptables=1 net.bridge.bridge-nf-call-ip6tables=1""",
    "host2": f"ip link set eth4 up; {FILTERING_BRIDGE}",
    "host3": f"""ip link add link eth3 name iot type vlan id 20; for link in eth2 eth3 eth4 eth5 iot; do ip link set $link up; done
ip address add 198.18.1.1/24 dev eth2; ip address add fd42:18:1::1/64 dev eth2
ip address add 198.18.2.1/24 dev iot; ip address add 198.18.3.1/24 dev eth4
ip address add 198.18.4.1/24 dev eth5; ip address add fd42:18:4::1/64 dev eth5
{VLANS.format(parent="eth5", host=1)}""",
}
VIRTUAL_ADDRESSES = ("198.18.4.50", "fd42:18:4::50")
VRRP = """vrrp_instance vip{number} {{
    version 3
    interface eth0
    use_vmac
    virtual_router_id {number}
    priority {priority}
    virtual_ipaddress {{
        {address}
    }}
}}
"""
VM = EXAMPLE["ovn_instances"][0]
VM_ADDRESS, VM_IPV6_ADDRESS = "198.18.1.150", "fd42:18:1:0:42:eff:fe00:21"
QEMU = (
    "systemd-run --collect --unit vm1 qemu-system-x86_64 -machine q35 -cpu qemu64,-cx16 -m 192 -nodefaults -display none "
    "-serial file:/run/vm1 -kernel /srv/vmlinuz -initrd /srv/guest.cpio.gz -monitor unix:/run/monitor,server,nowait "
    "-append 'console=ttyS0 quiet nokaslr no_timer_check mitigations=off LAB_PEERS=198.18.1.11' "
    "-nic tap,ifname=tap-vm1,script=no,downscript=no,model=virtio-net-pci,mac=02:42:0e:00:00:21"
)
# Runs a command of QEMU's monitor, and prints the output.
MONITOR = """import socket, sys
monitor = socket.socket(socket.AF_UNIX)
monitor.connect("/run/monitor")
monitor.sendall(sys.argv[1].encode() + b"\\n")
output = b""
while output.count(b"(qemu) ") < 2 and (data := monitor.recv(4096)):
    output += data
print(output.decode())"""
MEDIA_UNIT = """[Unit]
After=network.target
[Service]
ExecStart=ip netns exec media unshare --uts sh -ec 'hostname media; busybox httpd -p 80 -h /srv/image/www; \\
    busybox httpd -p 6379 -h /srv/image/www; exec avahi-daemon --no-chroot --no-rlimits'
[Install]
WantedBy=multi-user.target"""
# Replies with the size of each upload.
COUNTER = """import socket
server = socket.create_server(("198.18.9.1", 7000))
while True:
    with server.accept()[0] as connection:
        connection.sendall(b"%d" % len(connection.makefile("rb").read()))"""
UPLOAD = """import socket
connection = socket.create_connection(("198.18.9.1", 7000), 15)
connection.sendall(bytes(300_000))
connection.shutdown(socket.SHUT_WR)
print(connection.recv(10).decode())"""
# Prints the source address and the type of each frame.
CAPTURE = """import socket
lan = socket.socket(socket.AF_PACKET, socket.SOCK_RAW, socket.htons(3))
lan.bind(("eth2", 0))
print("ready", flush=True)
while frame := lan.recv(14):
    print(frame[6:12].hex(":"), frame[12:].hex(), flush=True)"""
BROADCAST = """import socket, sys
link = socket.socket(socket.AF_PACKET, socket.SOCK_RAW)
link.bind(("eth0", 0))
link.send(bytes.fromhex("ff" * 6 + sys.argv[1].replace(":", "") + sys.argv[2]) + bytes(46))"""


def uplink(name, number, **options):
    return {"name": name, "ipv4_gateway": f"198.18.{number}.1/24", **options}


def namespace(name, host, network, ipv4_address=None, **options):
    addressing = {"ipv4_address": ipv4_address, "configure_netns": True} if ipv4_address else {"persistent": True}
    return {"name": name, "host": host, "nics": [{"network": network, "netns": name, **addressing, **options}]}


def container(name, runtime, ipv4_address):
    return {
        "name": name,
        "host": "host1",
        "nics": [{"network": "lan", "type": runtime, "ipv4_address": ipv4_address, "security_acls": ["web"]}],
    }


def on_trunk(name, host, number, network="trunk", **options):
    return namespace(name, host, network, f"198.18.4.{number}", ipv6_address=f"fd42:18:4::{number}", **options)


def firewall(number):
    options = {"security_promiscuous": True, "security_acls": ["guests"], "shared_addresses": list(VIRTUAL_ADDRESSES)}
    return on_trunk(f"fw{number}", f"host{number}", 10 + number, f"trunk-fw{number}", **options)


def allowing(name, *rules):
    ingress = [{"action": "allow", **rule} for rule in ({"protocol": "icmp4"}, {"protocol": "icmp6"}, *rules)]
    return {"name": name, "ingress": ingress, "egress": [{"action": "allow"}]}


VARIABLES = {
    **EXAMPLE,
    "ovn_uplinks": [
        {**EXAMPLE["ovn_uplinks"][0], "ipv4_ovn_ranges": ["198.18.1.240-198.18.1.249"]},
        uplink("IOT", 2, parent="eth3", vlan=20),
        uplink("OFFICE", 3, parent="br-office"),
        uplink("TRUNK", 4, parent="br1", ipv6_gateway="fd42:18:4::1/64", vlan_tagged=FIREWALL["ovn_uplinks"][0]["vlan_tagged"]),
    ],
    "ovn_networks": [
        *EXAMPLE["ovn_networks"],
        {"name": "iot", "provider": "IOT"},
        {"name": "office", "provider": "OFFICE"},
        {"name": "lan-vm1", "provider": "LAN"},
        *({"name": name, "provider": "TRUNK"} for name in ("trunk", "trunk-fw1", "trunk-fw2")),
        {
            "name": "nat",
            "network": "LAN",
            "ipv4_address": "10.1.0.1/24",
            "ipv4_nat": True,
            "ipv6_address": "none",
            "chassis_order": ["host2"],
        },
    ],
    "ovn_network_acls": [
        *EXAMPLE["ovn_network_acls"],
        allowing("guests", {"protocol": "tcp", "destination_port": [80, CLOSED_PORT]}, {"destination": ["224.0.0.18", "ff02::12"]}),
        allowing("echo", {"protocol": "tcp", "destination_port": 7}),
    ],
    "ovn_instances": [
        *EXAMPLE["ovn_instances"],
        firewall(1),
        firewall(2),
        on_trunk("neighbor", "host1", 13),
        namespace("media", "host2", "lan", security_acls=["web"]),
        namespace("client", "host2", "lan", "198.18.1.16", security_acls=["web"]),
        namespace("vpn", "host2", "lan", "198.18.1.17", port_security=False),
        namespace("hub", "host1", "iot", "198.18.2.11"),
        namespace("sensor", "host2", "iot", "198.18.2.12"),
        namespace("desk", "host2", "office", "198.18.3.12"),
        namespace("private", "host2", "nat", "10.1.0.12"),
        container("blog", "docker", "198.18.1.21"),
        container("shop", "podman", "198.18.1.22"),
    ],
    "ovn_container_pools": [
        *POOLS["ovn_container_pools"],
        {
            "name": "pods",
            "type": "podman",
            "host": "host1",
            "network": "lan",
            "ipv4_range": "198.18.1.48/28",
            "size": 1,
            "security_acls": ["web"],
        },
    ],
    "ovn_expectations": [{"from": "198.18.1.1", "to": "dashboard", "port": port, "reachable": port == 80} for port in (80, 6379)],
}


def sh(host, command):
    done = run(host, command, 900)
    assert done.returncode == 0, done.stdout[-2000:] + done.stderr
    return done.stdout.strip()


def play(name, fails=False, **variables):
    command = ["ansible-playbook", f"--inventory={HERE}/lan", f"overlay.ovn.{name}", "-e", json.dumps(VARIABLES | variables)]
    done = subprocess.run(command, stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=1500, check=False)
    (STATE / f"{name}.log").write_text(done.stdout + done.stderr, encoding="utf-8")
    assert bool(done.returncode) == fails, done.stdout[-5000:] + done.stderr
    return " ".join(done.stdout.split())


def assert_only_port_80(target, host="host3", prefix=""):
    assert comes_true(lambda: "client" in run(host, f"{prefix} curl -sgm 5 http://{target}").stdout, 120), target
    assert "(7)" in run(host, f"{prefix} curl -sSgm 10 http://{target}:6379").stderr


def assert_full_size_pings(host, netns, target):
    report = sh(host, f"ip netns exec {netns} ping -c3 -i0.3 -w60 -Mdo -s1472 {target}")
    assert "DUP" not in report


def assert_filtered(target):
    """Assert that the LAN's router and the firewalls' neighbor reach an address with full-size packets, but only on port 80."""
    url, size = (f"http://[{target}]", 1452) if ":" in target else (f"http://{target}", 1472)
    clients = [("host3", ""), *([("host1", "ip netns exec neighbor")] if re.match(r"198.18.4\.|fd42:18:4:", target) else [])]
    for host, prefix in clients:
        assert "DUP" not in sh(host, f"{prefix} ping -c2 -i0.3 -w60 -Mdo -s{size} {target}")
        assert "client" in sh(host, f"{prefix} curl -sSgm 20 {url}")
        assert "(28)" in run(host, f"{prefix} curl -sSgm 2 {url}:6379").stderr


def serve(host, netns):
    for port in (80, 6379):
        sh(host, f"systemd-run -G -u httpd-{netns}-{port} ip netns exec {netns} busybox httpd -f -p {port} -h /srv/image/www")


def inside(host, netns, script):
    return sh(host, f"ip netns exec {netns} sh -ec {quote(script)}")


def assert_site_works():
    lease = comes_true(lambda: address("host2", "media", "inet"), 120)
    assert f"{lease} media" in sh("host3", "cat /run/leases")
    sh("host3", "systemctl restart avahi-daemon")  # empties its cache
    assert comes_true(lambda: lease in run("host3", "avahi-resolve -4 --name media.local").stdout)
    assert_only_port_80(f"[{comes_true(lambda: address('host2', 'media', 'inet6'))}]")
    for target in (lease, "198.18.1.20"):
        assert_only_port_80(target)
        assert_only_port_80(target, "host1")
        for host, netns in (("host1", "wiki"), ("host2", "client"), ("host2", "private")):
            assert_only_port_80(target, host, f"ip netns exec {netns}")
    assert_full_size_pings("host1", "wiki", "198.18.1.1")
    assert_full_size_pings("host1", "hub", "198.18.2.12")
    assert_full_size_pings("host2", "sensor", "198.18.2.1")
    assert_full_size_pings("host2", "desk", "198.18.3.1")
    assert_full_size_pings("host1", "fw1", "198.18.4.12")


def test_install():
    sh("host1", f"mkdir -p /etc/docker && echo {quote(DOCKER_CONFIG)} > /etc/docker/daemon.json")
    sh("host2", "systemctl mask avahi-daemon.service avahi-daemon.socket")
    for host, packages in PACKAGES.items():
        lab("packages", host[-1], FILES.name, *packages.split())
        sh(host, f"sh -c {quote(INSTALL.read_text(encoding='utf-8'))} install {packages}")
        sh(host, f"echo {quote(WIRING[host])} | tee -a /usr/local/lib/lab/kernel-network | sh -e")
    for name in ("vmlinuz", "guest.cpio.gz"):
        for number in "12":
            command = [HERE.parent / "tools/kernel-lab", "exec", number, "dd", f"of=/srv/{name}", "status=none"]
            subprocess.run(command, input=(FILES / name).read_bytes(), check=True)
    sh("host3", "ip netns attach client 1")  # for Guest
    sh("host2", "systemctl start openvswitch-switch && ovs-vsctl add-br br-office -- add-port br-office eth4")
    sh("host2", r"printf '[server]\nenable-dbus=no\n' > /etc/avahi/avahi-daemon.conf")
    sh("host2", f"echo {quote(MEDIA_UNIT)} > /etc/systemd/system/media.service")
    sh(
        "host3",
        "systemctl start dbus && systemd-run iperf3 --server && systemd-run dnsmasq --keep-in-foreground --no-resolv --local=/#/ "
        "--dhcp-leasefile=/run/leases --dhcp-range=198.18.1.100,198.18.1.199 --dhcp-range=fd42:18:1::,ra-only --ra-param=eth2,10 "
        f"--dhcp-host={VM['nics'][0]['hwaddr']},{VM_ADDRESS}",
    )


def test_deploy():
    play("site")
    assert "system@ovs-system" in sh("host2", "ovs-appctl dpctl/dump-dps")
    sh("host2", "mkdir -p /etc/systemd/system/instance@.service.d")
    sh("host2", r"printf '[Unit]\nAfter=network.target\n' > /etc/systemd/system/instance@.service.d/persistent.conf")
    sh("host2", "systemctl daemon-reload && systemctl enable --now instance@media media")


def test_one_way_tcp_passes_a_nic_without_acls():
    """host1 sends to host3 through the instance vpn, and the replies return directly."""
    sh("host3", f"ip address add 198.18.9.1/32 dev lo && systemd-run -G -u counter python3 -c {quote(COUNTER)}")
    redirects = " ".join(f"net.ipv4.conf.{name}.send_redirects=0" for name in ("all", "eth0"))
    sh("host2", f"ip netns exec vpn sysctl net.ipv4.ip_forward=1 {redirects}")
    sh("host1", "ip route add 198.18.9.1 via 198.18.1.17")

    def upload():
        return run("host1", f"python3 -c {quote(UPLOAD)}", 120).stdout.strip()

    assert comes_true(upload) == "300000"
    # The neighbor's ACL admits no pings, but its own pings get their replies.
    sh("host2", "ip netns exec client ping -c1 -w30 198.18.1.17")
    assert run("host2", "ip netns exec vpn ping -c2 -W3 198.18.1.16").returncode
    # The same upload fails while the NIC is tracked.
    port = sh("host1", "ovn-nbctl --bare --columns=ports list Port_Group unfiltered_overlay_lan")
    sh("host1", "ovn-nbctl --wait=hv clear Port_Group unfiltered_overlay_lan ports")
    assert comes_true(lambda: not upload())
    sh("host1", f"ovn-nbctl --wait=hv set Port_Group unfiltered_overlay_lan ports={','.join(port.split())}; ip route delete 198.18.9.1")
    sh("host3", "systemctl stop counter; ip address delete 198.18.9.1/32 dev lo")


def test_an_unsecured_nic_sends_other_protocols_and_its_move_is_announced():
    def arrived(line):
        return line in sh("host3", "touch /run/frames; cat /run/frames")

    sh("host3", f"systemd-run -G -u frames -p StandardOutput=truncate:/run/frames python3 -c {quote(CAPTURE)}")
    assert comes_true(lambda: arrived("ready"))
    vpn, client = (sh("host2", f"ip netns exec {name} cat /sys/class/net/eth0/address") for name in ("vpn", "client"))
    forged = "02:00:00:00:00:99"
    for protocol in ("8863", "0842"):  # PPPoE discovery and Wake-on-LAN
        for netns, source in (("vpn", forged), ("client", client), ("vpn", vpn)):
            sh("host2", f"ip netns exec {netns} python3 -c {quote(BROADCAST)} {source} {protocol}")
        assert comes_true(lambda protocol=protocol: arrived(f"{vpn} {protocol}"))
        assert not arrived(f"{forged} {protocol}") and not arrived(f"{client} {protocol}")
    # Without IPv6, a veth pair is a guest that sends nothing. OVN announces a port only while its link is up.
    port, announcements = "overlay-lan-instance-vpn-eth0", sh("host3", "touch /run/frames; cat /run/frames").count(f"{vpn} 8035")
    sh("host1", "ip link add silent type veth peer guest && sysctl net.ipv6.conf.silent.disable_ipv6=1 net.ipv6.conf.guest.disable_ipv6=1")
    sh("host1", "ip link set silent up && ip link set guest up")
    sh("host1", f"ovs-vsctl add-port br-int silent -- set Interface silent external_ids:iface-id={port}")
    sh("host1", f"ovn-nbctl set Logical_Switch_Port {port} options:requested-chassis=host1")
    assert comes_true(lambda: sh("host3", "touch /run/frames; cat /run/frames").count(f"{vpn} 8035") > announcements)
    assert comes_true(lambda: f"{vpn} dev eth2" not in sh("host1", "bridge fdb show br br0"))
    sh("host1", "ovs-vsctl del-port silent && ip link delete silent")
    sh("host1", f"ovn-nbctl --wait=hv set Logical_Switch_Port {port} options:requested-chassis=host2")
    sh("host3", "systemctl stop frames")
    sh("host1", "ping -c1 -w60 198.18.1.17")


def test_containers():
    sh("host1", f"echo {quote(json.dumps(COMPOSE))} > compose.yml && docker compose up --detach")
    sh("host1", "docker run --detach --restart always --name blog --network lan app")
    for name, network in (("shop", "lan"), ("pooled", "0-pods")):
        sh("host1", f"podman run --detach --runtime crun --cgroups disabled --name {name} --network {network} app")
    for number in (20, 21, 22, 49):
        assert_only_port_80(f"198.18.1.{number}")
    assert "Received 1 response" in sh("host3", "busybox arping -c1 -w3 -I eth2 198.18.1.20")
    assert "Received 0 response" in run("host3", "busybox arping -c1 -w3 -I eth2 198.18.1.33").stdout


def test_dhcp_mdns_and_acls():
    assert_site_works()
    stored_data.record("lan", ["host1", "host2"])


def test_virtual_machine():
    sh("host2", QEMU)
    comes_true(lambda: "lab: ready" in run("host2", "sleep 4; cat /run/vm1").stdout, 480)
    console = sh("host2", "systemctl stop vm1; cat /run/vm1")
    assert all(each in console for each in ("address 198.18.1.1", "address fd42:18:1:", "large ping 198.18.1.11 answered")), console


def place_machine(fails=False, nic=(), **options):
    """Run the instances playbook for vm1, which has its own network unless `nic` says otherwise."""
    nics = [{**VM["nics"][0], "network": "lan-vm1", "security_acls": ["echo"], **dict(nic)}]
    instances = [{**VM, "nics": nics, **options}, *VARIABLES["ovn_instances"][1:]]
    return play("instances", fails, ovn_instances=instances, ovn_only="vm1")


def migrate(guest, source, destination):
    """Migrate the running guest, and assert that it keeps its connection, full-size packets and ACL."""

    def monitor(command):
        return sh(source, f"python3 -c {quote(MONITOR)} {quote(command)}")

    def move():
        time.sleep(6)  # until the destination forgets the half of the handshake that it saw
        monitor(f"migrate tcp:{underlay}:4444")
        assert comes_true(lambda: "completed" in monitor("info migrate"), 300)

    underlay = f"198.18.0.1{destination[-1]}"
    sh(destination, "sysctl net.netfilter.nf_conntrack_tcp_timeout_syn_sent=5")  # as the playbook's warning says
    sh(destination, f"{QEMU} -incoming tcp:{underlay}:4444")
    assert comes_true(lambda: ":4444" in sh(destination, "ss -ltn"))
    sh(destination, "ip link set tap-vm1 up")
    assert comes_true(lambda: not run(destination, "ovs-vsctl get Interface tap-vm1 external_ids:ovn-installed").returncode)
    outage = guest.outage(move)
    sh(source, "systemctl stop vm1")
    print(f"{source} to {destination}: pings lost for {outage * 1000:.0f} ms")
    assert outage < 3
    for each in (guest, replace(guest, address=VM_IPV6_ADDRESS)):
        assert (each.probe(7), each.probe(8)) == ("open", "silent")
    for host, prefix in (("host3", ""), ("host1", ""), ("host2", "ip netns exec client")):
        sh(host, f"{prefix} ping -c2 -i0.3 -w30 -Mdo -s1472 {VM_ADDRESS}")
    sh("host3", f"ping -c2 -i0.3 -w30 -Mdo -s1452 {VM_IPV6_ADDRESS}")


def test_migration_needs_a_network_of_its_own():
    assert "- {name: lan-vm1, provider: LAN}" in place_machine(fails=True, nic={"network": "lan"}, migrate_to="host1")
    assert run("host1", "ip link show tap-vm1").returncode


def test_migration_with_migrate_to():
    guest = Guest(sh, "host3", address=VM_ADDRESS, ping_size=1472)
    sh("host2", "ip link delete tap-vm1")
    place_machine()
    sh("host2", QEMU)
    assert comes_true(lambda: guest.probe(7) == "open", 480)
    assert guest.outage(lambda: place_machine(migrate_to="host1")) <= 0.5
    migrate(guest, "host2", "host1")
    assert guest.outage(lambda: place_machine(host="host1")) <= 0.5


def test_migration_with_a_host_list():
    guest = Guest(sh, "host3", managed=True, address=VM_ADDRESS, ping_size=1472)
    sh("host1", "systemctl stop vm1 && ip link delete tap-vm1")
    place_machine(nic={"type": "link"}, host=["host1", "host2"])
    sh("host2", f"{QEMU} && until ip link set tap-vm1 up; do sleep 0.2; done")
    assert comes_true(lambda: guest.probe(7) == "open", 480)
    migrate(guest, "host2", "host1")
    migrate(guest, "host1", "host2")
    sh("host2", "systemctl stop vm1")
    play("instances", ovn_only="vm1")


def test_firewall_with_macvlan_guests():
    serve("host1", "fw1")
    for number in (21, 22):
        sh("host1", f"ip netns add nested{number} && ip -n fw1 link add link eth0 name eth0 netns nested{number} type macvlan mode bridge")
        addresses = f"198.18.4.{number}", f"fd42:18:4::{number}"
        inside(
            "host1",
            f"nested{number}",
            "ip link set eth0 up; ip address add {}/24 dev eth0; ip address add {}/64 dev eth0".format(*addresses),
        )
        serve("host1", f"nested{number}")
        for target in addresses:
            assert_filtered(target)


def test_firewall_gets_no_copy_of_its_neighbors_traffic():
    def received():
        return int(inside("host1", "fw1", "cat /sys/class/net/eth0/statistics/rx_packets"))

    before = received()
    inside("host1", "neighbor", "ping -q -c300 -i0.01 -w60 198.18.4.1; ping -q -c300 -i0.01 -w60 fd42:18:4::1")
    assert received() - before < 100


def test_firewall_trunk_has_only_the_vlans_of_the_uplink():
    for host, netns, number in (("host1", "fw1", 11), ("host1", "neighbor", 13), ("host2", "fw2", 12)):
        inside(host, netns, VLANS.format(parent="eth0", host=number))
    for vlan in (10, 20):
        for target in (f"198.18.{vlan}.11", f"fd42:18:{vlan}::11"):
            assert_filtered(target)
            inside("host2", "fw2", f"ping -c1 -w30 {target}")
    for netns, vlan in (("fw1", 30), ("neighbor", 10)):
        for target in (f"198.18.{vlan}.1", f"fd42:18:{vlan}::1"):
            assert run("host1", f"ip netns exec {netns} ping -c2 -W2 {target}").returncode
    # The firewall routes between two VLANs of one NIC, so its connection tracking sees each packet twice.
    serve("host2", "fw2")
    inside("host1", "fw1", "sysctl net.ipv4.ip_forward=1")
    inside("host2", "fw2", "ip route add 198.18.10.1 via 198.18.20.11")
    sh("host3", "ip route add 198.18.20.12 via 198.18.10.11")
    assert_filtered("198.18.20.12")

    # The Linux bridge would remove the outer tag of its untagged VLAN, and send the inner one.
    sh("host3", "rm -f /run/frames")
    sh("host3", f"systemd-run -G -u frames -p StandardOutput=truncate:/run/frames python3 -c {quote(CAPTURE.replace('eth2', 'eth5'))}")
    assert comes_true(lambda: "ready" in run("host3", "cat /run/frames").stdout)
    for source, tags in (
        ("02:00:00:00:00:30", "810000008100001e"),
        ("02:00:00:00:00:30", "810000018100001e"),
        ("02:00:00:00:00:10", "8100000a"),
    ):
        inside("host1", "fw1", f"python3 -c {quote(BROADCAST)} {source} {tags}0842")
    assert comes_true(lambda: "02:00:00:00:00:10" in sh("host3", "cat /run/frames"))
    assert "02:00:00:00:00:30" not in sh("host3", "systemctl stop frames; cat /run/frames")


def test_closed_ports_behind_the_manuals_firewall_refuse_connections() -> None:
    """fw1 still routes from host3 in VLAN 10 to fw2 in VLAN 20. With an ACL, the first pass of a reset ends its tracked connection."""

    def probe(target: str) -> str:
        return run("host3", f"curl -sSm 5 http://{target}:{CLOSED_PORT}").stderr

    assert "(7)" in probe("198.18.10.11")
    assert "(28)" in probe("198.18.20.12")
    (example,) = FIREWALL["ovn_instances"][0]["nics"]
    options = {option: value for option, value in example.items() if option not in ("network", "type", "host_name")}
    instances = [
        on_trunk("fw1", "host1", 11, "trunk-fw1", **options) if each["name"] == "fw1" else each for each in VARIABLES["ovn_instances"]
    ]
    play("instances", ovn_instances=instances, ovn_only="fw1")
    assert comes_true(lambda: "(7)" in probe("198.18.20.12"))
    assert_filtered("198.18.20.12")
    play("instances", ovn_only="fw1")
    sh("host3", "ip route delete 198.18.20.12")


def test_the_uplink_module_names_what_a_trunk_lacks() -> None:
    def check_uplink() -> str:
        arguments = "name=SPARE parent=br9 vlan_tagged=10,20"
        command = ["ansible", f"--inventory={HERE}/lan", "host2", "--check", "--module-name=overlay.ovn.uplink", f"--args={arguments}"]
        done = subprocess.run(command, stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=600, check=False)
        return " ".join((done.stdout + done.stderr).split())

    sh("host2", "ip link add br9 up type bridge && ip link add spare up master br9 type veth")
    enable = ENABLE_FILTERING.replace("br0", "br9")
    assert enable in check_uplink()
    sh("host2", enable)
    assert "do not leave the host: 10, 20." in check_uplink()
    sh("host2", ALLOW_VLANS.replace("eth0", "spare"))
    report = check_uplink()
    assert "CHANGED" in report and "bridge vlan add dev PORT" not in report
    sh("host2", "ip link delete spare && ip link delete br9")


def test_firewalls_share_a_virtual_mac():
    def holders():
        return [number for number in (1, 2) for each in VIRTUAL_ADDRESSES if each in sh(f"host{number}", f"ip -n fw{number} address")]

    def start(number):
        config = "".join(VRRP.format(number=index, priority=100 - number, address=each) for index, each in enumerate(VIRTUAL_ADDRESSES, 1))
        # Otherwise, Linux also uses the NIC's own MAC address for the virtual address.
        inside(f"host{number}", f"fw{number}", "sysctl net.ipv4.conf.all.arp_ignore=1 net.ipv4.conf.all.arp_announce=2")
        sh(f"host{number}", f"echo {quote(config)} > /run/vrrp.conf")
        sh(f"host{number}", f"systemd-run -G -u vrrp ip netns exec fw{number} keepalived --dont-fork --vrrp --use-file /run/vrrp.conf")

    def assert_held_by(number):
        assert comes_true(lambda: holders() == [number, number], 120), holders()
        for target in VIRTUAL_ADDRESSES:
            assert_filtered(target)
            assert "lladdr 00:00:5e:00:0" in sh("host3", f"ip neighbor show {target}")
        assert holders() == [number, number]

    start(1)
    start(2)
    assert_held_by(1)
    sh("host1", "systemctl stop vrrp")
    assert_held_by(2)
    # OVN has learned the virtual MAC on the former holder's port.
    started = time.monotonic()
    inside("host1", "fw1", f"ping -c1 -w120 {VIRTUAL_ADDRESSES[0]}")
    print(f"The former holder reached the virtual MAC after {time.monotonic() - started:.0f} more seconds.")
    start(1)
    assert_held_by(1)
    for host in ("host1", "host2"):
        sh(host, "systemctl stop vrrp 'httpd-*'")


@contextmanager
def remote_gateway():
    def activate(host, number, other_number):
        sh("host1", f"ovn-nbctl --wait=hv set HA_Chassis {member} priority={number} -- set HA_Chassis {other} priority={other_number}")
        chassis = sh("host1", f"ovn-sbctl get Chassis {host} _uuid")
        sh("host1", f"ovn-sbctl --timeout=60 wait-until Port_Binding cr-overlay-nat-lr-lrp-ext chassis={chassis}")

    member, other = (sh("host1", f"ovn-nbctl --bare --columns=_uuid find HA_Chassis chassis_name={name}") for name in ("host2", "host1"))
    high, low = (sh("host1", f"ovn-nbctl get HA_Chassis {each} priority") for each in (member, other))
    activate("host1", low, high)
    yield
    activate("host2", high, low)


@contextmanager
def linux_bridge():
    """Borrow the uplink's interface, because the lab's wires differ in speed. Open vSwitch releases it while it has another type."""
    sh(
        "host2",
        """set -e; ovs-vsctl set Interface eth2 type=patch; ip netns add plain; ip link add br2 up type bridge; ip link set eth2 master br2
        ip link add plain up master br2 type veth peer eth0 netns plain
        ip -n plain link set eth0 up; ip -n plain address add 198.18.1.12/24 dev eth0""",
    )
    yield
    sh("host2", """ip link delete plain && ip netns delete plain && ip link delete br2 && ovs-vsctl set Interface eth2 'type=""'""")


def test_throughput():
    """Print the benchmark of the manual. All senders are on host2."""
    paths = {
        "Linux bridge": ("plain", linux_bridge),
        "provider with ACLs": ("client", nullcontext),
        "NAT, local gateway": ("private", nullcontext),
        "NAT, remote gateway": ("private", remote_gateway),
    }
    rates = {name: [] for name in paths}
    for name, (netns, setup) in 7 * list(paths.items()):
        with setup():
            sh("host2", f"ip netns exec {netns} ping -c2 -i0.3 -w60 198.18.1.1")
            report = json.loads(sh("host2", f"ip netns exec {netns} iperf3 --json --time 2 --client 198.18.1.1"))
        rates[name].append(round(report["end"]["sum_received"]["bits_per_second"] / 1e6))
    for name, values in rates.items():
        print(f"{name}: {median(values)} Mbit/s ({min(values)} to {max(values)})")
        assert median(values) > 0


def test_crash_of_the_other_host_loses_no_packet():
    sh("host1", "sync")
    sh("host2", "systemd-run -G -u ping -p StandardOutput=truncate:/run/ping ip netns exec client ping -q -c100 -i0.2 198.18.1.1")
    lab("crash", "1")
    assert " 100 received" in comes_true(lambda: run("host2", "grep received /run/ping").stdout)


def test_reboot():
    # The shared SSH connections to the crashed host would hang.
    for path in (*STATE.glob("*.ssh"), *STATE.glob("ssh/*")):
        path.unlink(missing_ok=True)
    lab("boot", "1")
    lab("reboot", "2")
    assert comes_true(lambda: run("host2", "systemctl is-system-running --wait", 600).stdout.strip() == "running", 600)
    assert_site_works()
    play("drift")
    play("status")


def test_status_reports_a_lost_uplink():
    sh("host2", "ovs-vsctl del-port eth4")
    report = play("status", fails=True)
    sh("host2", "ovs-vsctl add-port br-office eth4")
    assert set(re.findall(r"ERROR ([a-z-]+):", report)) == {"uplink-down"} and "host2: uplink OFFICE" in report, report[-5000:]


def test_uplink_of_an_unlisted_instance_is_kept():
    uplinks = [{**each, "parent": "none"} if each["name"] == "OFFICE" else each for each in VARIABLES["ovn_uplinks"]]
    instances = [each for each in VARIABLES["ovn_instances"] if each["name"] != "desk"]
    assert "Removing the uplink OFFICE from host2" in play("site", fails=True, ovn_uplinks=uplinks, ovn_instances=instances)


def test_evacuation_keeps_the_instances_connected():
    play("evacuate", ovn_hosts="host2")
    assert_site_works()


def test_teardown():
    play("teardown", ovn_teardown_confirm=True)
    assert not sh("host1", "ovn-nbctl show")
    sh("host1", "ping -c1 -w30 198.18.1.1")
    for host in ("host1", "host2"):
        assert not re.search(r"patch-|eth3|tap-vm1", sh(host, "ovs-vsctl show"))
