# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The life of the quick start on one host. The tests run in order, and each one starts where the previous one ended."""

from __future__ import annotations

import json
import os
import re
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import host_changes
import pytest
import yaml
from lab import LAB, PROJECT, STATE, Instance, Run, assert_no_warning, comes_true, host, restart, rows, run_playbook_command
from published import ASK, FORWARD, SERVE

INVENTORY = Path(__file__).parents[1] / "inventory"
QUICK_START = yaml.safe_load((INVENTORY / "quick_start.yml").read_text(encoding="utf-8"))["all"]["vars"]
(UPLINK,), (NETWORK,), (INSTANCE,) = (QUICK_START[name] for name in ("ovn_uplinks", "ovn_networks", "ovn_instances"))
SECOND = {
    "name": "SECOND",
    "parent": "ovnbr1",
    "type": "bridge",
    "managed": True,
    "bridge.driver": "openvswitch",
    "bridge.mtu": 1450,
    "ipv4.address": "10.174.0.1/24",
    "ipv4.nat": True,
    "ipv4.ovn.ranges": "10.174.0.100-10.174.0.199",
    "ipv4.routes": "10.174.1.0/24",
    "ipv6.address": "fd42:174::1/64",
    "ipv6.nat": True,
}
DHCP = {
    "ipv4_dhcp_ranges": ["10.173.0.10-10.173.0.10"],
    "dns_mode": "dynamic",
    "dns_domain": "lan",
    "dns_search": ["lan", "example.com"],
    "ipv6_address": "fd42:173::1/64",
    "ipv6_nat": False,
    "ipv6_dhcp_stateful": True,
    "ipv6_dhcp_ranges": ["fd42:173::10-fd42:173::10"],
    "raw_dnsmasq": "host-record=raw.lan,10.1.2.3",
}
TWO_BRIDGES = {
    "ovn_uplinks": [{**UPLINK, **DHCP}, SECOND],
    "ovn_networks": [NETWORK, {"name": "net2", "network": "SECOND", "ipv4_address": "10.174.2.1/24", "ipv4_nat": True}],
    "ovn_network_forwards": [{"network": "net2", "listen_address": "10.174.1.1", "target_address": "10.174.2.2"}],
    "ovn_instances": [INSTANCE, {"name": "c2", "host": "host1", "nics": [{"network": "net2", "netns": "c2", "configure_netns": True}]}],
}
C1, C2 = Instance("c1", "host1", "net1", "c1"), Instance("c2", "host1", "net2", "c2")
ORIGINAL = STATE / "original-settings"
BARE_HOST = STATE / "bare-host.json"
TWO_HOSTS = ("-i", str(INVENTORY.parent / "files" / "second_host.yml"))
LONG = pytest.mark.skipif(not os.environ.get("OVN_TEST_LONG"), reason="part of make test-long")


def sh(command: str, name: str = "host1") -> str:
    return host(name).check_output(command)


def run(name: str, *options: str, fails: bool = False, **variables: Any) -> Run:
    playbook = str(PROJECT / "playbooks" / f"{name}.yml")
    variables.setdefault("ovn_network_forwards", [] if TWO_HOSTS[1] in options else [FORWARD])
    done = run_playbook_command(["ansible-playbook", "-v", "-i", str(INVENTORY), *options, "-e", json.dumps(variables), playbook])
    (STATE / f"{name}.log").write_text(done.text, encoding="utf-8")
    assert bool(done.rc) == fails, done.text[-4000:]
    return done


def quick_start(steps: str) -> str:
    """Run steps of the quick-start script over SSH, which enters the container through its loopback interface."""
    variables = {
        "ansible_user": "deploy",
        "ansible_private_key_file": f"{STATE}/key",
        "ansible_control_path_dir": str(STATE),
        "ansible_ssh_timeout": 30,
        "ansible_ssh_common_args": f"-F none -o UserKnownHostsFile={STATE}/known_hosts -o StrictHostKeyChecking=accept-new "
        f"-o ProxyCommand='podman exec --interactive {LAB}-host1 nc -N 127.0.0.1 22'",
        "ovn_bridge_datapath_type": "netdev",
        "ovn_network_forwards": [FORWARD],
    }
    arguments = [f"{name}={json.dumps(value)}" for name, value in variables.items()]
    done = run_playbook_command([str(PROJECT / "tests/tools/quick-start"), "--ssh=198.18.0.11", f"--steps={steps}", *arguments])
    (STATE / "quick-start.log").write_text(done.text, encoding="utf-8")
    assert done.rc == 0, done.text[-4000:]
    return done.text


def settings() -> str:
    return sh(
        "cd /proc/sys/net && grep . ipv[46]/conf/all/forwarding ipv[46]/conf/eth0/forwarding ipv4/conf/all/accept_redirects "
        "ipv6/conf/eth0/accept_ra /etc/resolv.conf && ip -4 route && ip netns"
    )


def source_address(instance: Instance, url: str = "-4 http://www.example.com") -> str | None:
    """Fetch a page, and return the client address that the web server logged."""
    if instance.run(f"curl -sf --max-time 4 {url}").rc:
        return None
    return sh("tail -n 1 /var/log/lab-web.log", "outside").split()[0].removeprefix("::ffff:")


@contextmanager
def published_server() -> Iterator[None]:
    sh(SERVE)
    try:
        yield
    finally:
        sh("systemctl stop published")


def assert_port_is_published() -> None:
    with published_server():
        assert comes_true(lambda: sh(ASK, "outside").split() == ["198.18.0.1"] * 2), sh(ASK, "outside")


def assert_both_bridges_work() -> None:
    assert comes_true(lambda: source_address(C1), 60) == "198.18.0.11"
    assert comes_true(lambda: source_address(C2)) == "198.18.0.11"
    source = comes_true(lambda: source_address(C2, "-6 http://www.example.com"))
    assert source and source in sh("ip -6 address show dev eth0")
    assert "proto ra" in sh("ip -6 route show default")


def test_overlapping_subnet_is_rejected_before_any_change() -> None:
    ORIGINAL.write_text(settings(), encoding="utf-8")
    done = run(
        "site", fails=True, ovn_uplinks=[{**UPLINK, "ipv4_address": "198.18.0.129/25", "ipv4_ovn_ranges": ["198.18.0.200-198.18.0.209"]}]
    )
    assert "ipv4_address (ovnbr0)" in done.text and "198.18.0.0/24" in done.text
    assert done.changed["host1"] == 0


@LONG
def test_check_mode_on_a_bare_host() -> None:
    assert "dnsmasq-base" in run("site", "--check", "--diff").text
    assert not host("host1").exists("ovs-vsctl")
    assert sh("ls /sys/class/net").split() == ["eth0", "lo"]


def test_one_run_gives_an_address_dns_and_outbound_access() -> None:
    BARE_HOST.write_text(json.dumps(host_changes.snapshot("host1")), encoding="utf-8")
    assert_no_warning(quick_start("site,packets"))
    assert C1.address("inet") == "10.173.1.2"
    assert comes_true(lambda: source_address(C1)) == "198.18.0.11"
    assert "10.173.1.2" in C1.output("getent ahostsv4 c1.ovn")
    assert "198.18.1.1" in sh("dig +short @127.0.0.53 www.example.com")


def test_the_manual_lists_exactly_what_changed_on_the_host() -> None:
    before = json.loads(BARE_HOST.read_text(encoding="utf-8"))
    found = host_changes.differences("host1", before, (*host_changes.FIRST_HOST, "Managed bridge", "Published ports"))
    assert not found, "\n".join(["Update guide_host_changes.rst:", *found])


def test_status_passes_and_a_second_run_changes_nothing() -> None:
    output = quick_start("status,unchanged")
    assert_no_warning(output)
    assert "Networks: No changes." in output and "Hosts without changes: 1." in output


def test_the_summary_reports_turning_rbac_off() -> None:
    done = run("site", "--check", "--tags", "central", ovn_rbac=False)
    summary = done.text.partition("Show the summary of changes")[2]
    assert done.changed["host1"] and re.search("host1: .*pssl:6642.*ovn-controller", summary) and "Hosts without changes" not in summary


def test_published_port_keeps_the_client_address_and_survives_a_firewall_reload() -> None:
    assert_port_is_published()
    sh("systemctl start nftables && systemctl reload nftables")
    assert_port_is_published()


def test_published_port_answers_the_host_and_its_instances() -> None:
    sh("sysctl --ignore -w net.bridge.bridge-nf-call-iptables=0")  # a documented requirement for instances
    with published_server():
        assert comes_true(lambda: sh(ASK).split() == ["198.18.0.11"] * 2)
        assert comes_true(lambda: C1.output(ASK).split() == ["10.173.0.1"] * 2)


@LONG
def test_port_of_the_host_is_rejected_before_any_change() -> None:
    sh("systemd-run -qG -u occupant --socket-property=ListenStream=2222 true")
    done = run("site", fails=True, ovn_network_forwards=[{**FORWARD, "ports": [{**FORWARD["ports"][0], "listen_port": "2222"}]}])
    sh("systemctl stop occupant.socket")
    assert "ovn_network_forwards[0].ports" in done.text and done.changed["host1"] == 0


@LONG
def test_unlisted_published_port_is_repaired_until_it_is_pruned() -> None:
    sh("nft delete table inet overlay_ovn_bridge_published")
    assert "published-port-drift" in run("status", fails=True, ovn_network_forwards=[]).text
    run("site", ovn_network_forwards=[])
    assert_port_is_published()
    assert "stop publishing" in run("site", ovn_network_forwards=[], ovn_prune=True, ovn_prune_max_deletes="100%").text
    assert "published" not in sh("nft list ruleset; ls -R /etc/systemd/system /etc/overlay-ovn")
    assert "publish 198.18.0.11 tcp port 80" in run("site", "--check").text
    run("site", ovn_expectations=[{"from": "outside", "to": "198.18.0.11", "port": 80}])


@LONG
def test_load_balancer_shares_the_address_of_the_host_with_a_forward() -> None:
    second = {"name": "web", "host": "host1", "nics": [{"network": "net1", "netns": "web", "configure_netns": True}]}
    balancer = {
        **FORWARD,
        "pools": [{"name": "web", "target_port": 8081, "instances": ["c1", "web"]}],
        "ports": [{"protocol": "tcp", "listen_port": 81, "target_pool": "web"}],
    }
    variables = {"ovn_instances": [INSTANCE, second], "ovn_network_load_balancers": [balancer]}

    def answers() -> set[str]:
        return set(sh("for n in $(seq 12); do curl -sm 3 http://198.18.0.11:81/ || echo failed; done", "outside").split())

    run("site", **variables)
    for name in ("c1", "web"):
        sh(f"mkdir -p /srv/{name}; echo {name} > /srv/{name}/index.html")
        sh(f"systemd-run -qG -u pool-{name} ip netns exec {name} python3 -m http.server 8081 --directory /srv/{name}")
    assert comes_true(lambda: answers() == {"c1", "web"}, 60)
    assert_port_is_published()
    assert run("site", **variables, ovn_expectations=[{"from": "outside", "to": "198.18.0.11", "port": 81}]).changed["host1"] == 0
    assert "198.18.0.11 tcp port 81" in run("status", **variables).text
    sh("systemctl stop pool-c1")
    assert comes_true(lambda: answers() == {"web"}, 60)
    sh("systemctl stop pool-web")
    run("site", ovn_instances=[INSTANCE, {**second, "state": "absent"}], ovn_network_load_balancers=[{**balancer, "state": "absent"}])
    assert "dport 81" not in sh("nft list ruleset")
    assert_port_is_published()


def test_dns_is_not_served_to_the_physical_network() -> None:
    sh("ip route replace 10.173.0.1 via 198.18.0.11", "outside")
    answered = [
        server for server in ("198.18.0.11", "10.173.0.1") if not host("outside").run(f"dig +tries=1 +time=2 @{server} www.example.com").rc
    ]
    sh("ip route delete 10.173.0.1", "outside")
    assert not answered


@LONG
def test_second_bridge_with_open_vswitch_and_ipv6() -> None:
    before = settings()
    assert "10.174.0.1/24" in run("site", "--check", "--diff", **TWO_BRIDGES).text
    assert settings() == before
    run("site", **TWO_BRIDGES)
    assert_both_bridges_work()
    assert sh("cat /sys/class/net/ovnbr1/mtu") == "1450"
    assert comes_true(lambda: host("host1").run("ping -c 1 -W 2 10.174.1.1").rc == 0)
    assert run("site", **TWO_BRIDGES).changed["host1"] == 0


@LONG
def test_dhcp_for_a_machine_on_the_bridge() -> None:
    client = Instance("direct", "host1", "", "direct")
    sh("ip netns add direct && ip link add direct up master ovnbr0 type veth peer name eth0 netns direct")
    try:
        for version in (4, 6):
            client.output(f"timeout 60 dhcpcd -{version} --oneshot --config /etc/lab/dhcpcd.conf --script /bin/true --hostname=direct eth0")
        assert (client.address("inet"), client.address("inet6")) == ("10.173.0.10", "fd42:173::10")
        assert source_address(client, "http://198.18.1.1") == "198.18.0.11"
        assert C1.output("dig +short direct.lan raw.lan _gateway.lan").split() == ["10.173.0.10", "10.1.2.3", "10.173.0.1"]
    finally:
        sh("ip link delete direct && ip netns delete direct")


@pytest.mark.parametrize("command", ["enable --now nftables", "reload nftables", "stop nftables", "restart openvswitch-switch"])
@LONG
def test_service_restarts_keep_outbound_access(command: str) -> None:
    sh(f"systemctl {command}")
    assert_both_bridges_work()


@LONG
def test_reboot_with_two_bridges() -> None:
    restart("host1")
    assert_both_bridges_work()
    run("site", "--tags=ovn_underlay_firewall", **TWO_BRIDGES)  # a restarted container has new MAC and IPv6 addresses
    assert run("site", **TWO_BRIDGES).changed["host1"] == 0


@LONG
def test_manual_changes_are_reported_and_repaired() -> None:
    sh(
        "ip link delete ovnbr0 && ip address flush ovnbr1 scope global && nft flush ruleset && sysctl -w net.ipv4.ip_forward=0 && "
        "systemctl stop 'overlay-ovn-dnsmasq-*' && ip -n c1 address flush eth0 && rm /etc/netns/c2/resolv.conf"
    )
    report = run("drift", fails=True, **TWO_BRIDGES).text
    assert all(name in report for name in ("uplink ovnbr0", "uplink SECOND", "eth0 in c1"))
    run("site", **TWO_BRIDGES)
    assert_both_bridges_work()


@LONG
def test_pruning_one_bridge_keeps_the_other() -> None:
    run("site", ovn_prune=True, ovn_prune_max_deletes="100%", ovn_prune_allow_empty=True)
    assert "ovnbr1" not in sh("ip link; nft list ruleset; ovs-vsctl show")
    assert sh("ls /run/netns") == "c1"
    assert sh("sysctl -n net.ipv6.conf.all.forwarding net.ipv6.conf.eth0.accept_ra").split() == ["0", "1"]
    assert comes_true(lambda: source_address(C1)) == "198.18.0.11"


def firewall_remedies() -> list[str]:
    """Return the commands that the warnings recommend, including those for inbound connections to a routed prefix."""
    bridge = {**UPLINK, "ipv4_routes": ["10.173.2.0/24"]}
    arguments = {"name": "ovnbr0", "parent": "ovnbr0", "datapath_type": "netdev", "managed_bridge": bridge, "docker_firewall": False}
    done = run_playbook_command(
        ["ansible", "host1", "-i", str(INVENTORY), "--check", "-m", "overlay.ovn.uplink", "-a", json.dumps(arguments)]
    )
    assert done.rc == 0, done.text
    return re.findall(r"^\[WARNING\].* run: (.*)$", done.text, re.MULTILINE)


@pytest.mark.parametrize(
    "enable",
    [
        pytest.param(
            "iptables -N DOCKER-USER && iptables -A FORWARD -j DOCKER-USER && iptables -A FORWARD -i docker0 -j ACCEPT && "
            "iptables -P FORWARD DROP",
            id="rules-like-docker",
        ),
        pytest.param("sed -i /^IPT_SYSCTL/d /etc/default/ufw && ufw logging off && ufw --force enable", id="ufw"),
        pytest.param(
            "nft 'table inet host { chain in { type filter hook input priority 0; policy drop; iif lo accept; "
            "ct state vmap { established : accept }; }; chain through { type filter hook forward priority 0; reject; }; }'",
            id="nftables",
        ),
    ],
)
@LONG
def test_firewall_remedy_restores_outbound_access(enable: str) -> None:
    sh(f"command -v ufw || apt-get -qy install --no-install-recommends ufw; {enable}")
    try:
        assert not source_address(C1)
        sh(" && ".join(firewall_remedies()))
        assert comes_true(lambda: source_address(C1)) == "198.18.0.11"
        assert not firewall_remedies()
    finally:
        sh("ufw disable; systemctl restart nftables")


@LONG
def test_status_reports_a_firewall_and_a_stopped_dnsmasq() -> None:
    unit = sh("cd /etc/systemd/system && ls overlay-ovn-dnsmasq-*")
    sh(f"iptables -P FORWARD DROP && systemctl stop {unit}")
    try:
        report = run("status", fails=True).text
    finally:
        sh(f"iptables -P FORWARD ACCEPT && systemctl start {unit}")
    assert "bridge-firewall" in report and "ERROR bridge-drift" in report


def test_quick_start_survives_a_reboot() -> None:
    """The reboot also puts ovn-controller into its startup delay, which the teardown must cope with."""
    restart("host1")
    assert comes_true(lambda: source_address(C1), 60) == "198.18.0.11"
    assert_port_is_published()
    assert "ovnbr0" in sh("nft list table inet overlay_ovn_underlay")


def test_teardown_restores_the_host() -> None:
    quick_start("teardown")
    assert settings() == ORIGINAL.read_text(encoding="utf-8")
    assert not re.search("ovnbr|overlay.ovn|dnsmasq", sh("ip link; nft list ruleset; ps -e"))
    units = sh("systemctl list-units --plain --no-legend 'overlay-ovn-*' | cut -d ' ' -f 1")
    assert units.split() == ["overlay-ovn-backup.timer"], "the databases keep running, and so do their backups"
    assert not sh("find /etc/systemd /etc/sysctl.d /var/lib/misc -regex '.*overlay-ovn-\\(bridge\\|dnsmasq\\|forwarding\\).*'")
    assert not any(host("host1").file(path).exists for path in ("/etc/netns/c1", "/etc/overlay-ovn/bridges", "/etc/overlay-ovn/netns"))
    assert not host("host1").file("/etc/dnsmasq.d-available").exists


@LONG
def test_a_host_without_the_kernel_module_follows_the_manual() -> None:
    failure = " ".join(run("site", fails=True, ovn_bridge_datapath_type="system", ovn_wait_timeout=15).text.split())
    assert "kernel module openvswitch" in failure and "reboot" in failure and "ovn-controller is running" not in failure
    run("site")
    restart("host1")
    assert comes_true(lambda: source_address(C1), 60) == "198.18.0.11"
    run("teardown", ovn_teardown_confirm=True)


def assert_host1_is_active(*gateways: str) -> None:
    assert sorted(row["chassis_name"] for row in rows("ovn-nbctl", "HA_Chassis", "chassis_name")) == list(gateways)
    assert comes_true(lambda: source_address(C1)) == "198.18.0.11"


@contextmanager
def blocked_tunnel(receiver: str) -> Iterator[None]:
    """Drop Geneve packets in the underlay bridge, because the userspace datapath receives them before any firewall does."""
    sh("ovs-ofctl add-flow br-underlay in_port=eth0,udp,tp_dst=6081,actions=drop", receiver)
    try:
        yield
    finally:
        sh("ovs-ofctl del-flows br-underlay udp", receiver)


def prepare_tunnels() -> None:
    """Move the address of host1 to an Open vSwitch bridge, as the tunnels of the userspace datapath require."""
    sh("systemctl start lab-underlay")
    for name in ("host1", "host2"):
        sh("ip route replace default via 198.18.0.1 && rm /etc/resolv.conf && echo nameserver 198.18.0.1 > /etc/resolv.conf", name)


@LONG
def test_first_gateway_needs_no_tunnel_test() -> None:
    prepare_tunnels()
    assert "test packets" not in run("site", ovn_network_forwards=[]).text
    assert_host1_is_active("host1")


@LONG
def test_second_host_names_the_ports_that_ufw_blocks() -> None:
    sh("ufw --force enable && ufw route allow in on ovnbr0 && ufw allow in on ovnbr0")
    # Only the kernel datapath depends on the host's firewall for its tunnels.
    refused = run("site", *TWO_HOSTS, fails=True, ovn_bridge_datapath_type="system")
    assert re.search(r"run: `ufw [^`]+ 6081`", refused.text) and not any(refused.changed.values())
    failure, _title, summary = run("site", *TWO_HOSTS, fails=True).text.partition("Show the summary of changes")
    database, tunnel = (
        f"ufw allow proto {protocol} from 198.18.0.12 to any port {port}" for protocol, port in (("tcp", 6642), ("udp", 6081))
    )
    assert re.search(rf"fatal: \[host2\].*{database}", failure)
    assert f"{database} && {tunnel}" in summary.partition("PLAY RECAP")[0]
    assert_host1_is_active("host1")
    sh(database)


@LONG
def test_second_host_does_not_join_while_its_tunnel_is_blocked() -> None:
    with blocked_tunnel("host1"):
        for options in ([], ["--check"], ["--limit=host2"]):
            text = run("site", *TWO_HOSTS, *options, fails="--check" not in options).text
            remedy = re.search(r"fatal: \[host2\].*run: (ufw [\w .]+ 6081)", text)
            assert remedy, text[-4000:]
            assert_host1_is_active("host1")
    sh(remedy[1])


@LONG
def test_second_host_joins_as_a_standby() -> None:
    joining = run("site", *TWO_HOSTS).text
    assert not re.search("ufw allow|RETRYING.*Ping", joining)
    again = run("site", *TWO_HOSTS)
    assert_no_warning(joining + again.text + run("status", *TWO_HOSTS).text)
    assert not any(again.changed.values()) and "test packets" not in again.text
    assert_host1_is_active("host1")


@LONG
def test_evacuated_host_returns_only_with_a_working_tunnel() -> None:
    run("evacuate", *TWO_HOSTS, ovn_hosts="host2")
    with blocked_tunnel("host2"):
        assert "from 198.18.0.11 to any port 6081" in run("return_to_service", *TWO_HOSTS, fails=True, ovn_hosts="host2").text
        assert_host1_is_active("host1")
    run("return_to_service", *TWO_HOSTS, ovn_hosts="host2")
    assert_host1_is_active("host1")


@LONG
def test_cold_standby_takes_over_during_an_evacuation() -> None:
    assert "A crash of" not in run("site", *TWO_HOSTS).text
    assert_host1_is_active("host1")
    run("evacuate", *TWO_HOSTS, ovn_hosts="host1")
    assert comes_true(lambda: source_address(C1) == "198.18.0.12")
    run("return_to_service", *TWO_HOSTS, ovn_hosts="host1")
    assert_host1_is_active("host1")


@LONG
def test_cold_standby_takes_over_during_an_upgrade() -> None:
    sh("library=$(ls /usr/lib/*/libssl.so.3) && cp $library $library.new && mv $library.new $library")
    run(
        "upgrade",
        *TWO_HOSTS,
        ovn_manage_packages=False,
        ovn_upgrade_tasks=str(INVENTORY.parent / "files" / "fetch_page.yml"),
    )
    assert "198.18.0.12" in sh("grep /evacuated /var/log/lab-web.log", "outside")
    assert_host1_is_active("host1")


@LONG
def test_failover_changes_the_source_address() -> None:
    run("site", *TWO_HOSTS, ovn_max_gateways=2, ovn_networks=[{**NETWORK, "chassis_order": ["host2", "host1"]}])
    assert comes_true(lambda: source_address(C1) == "198.18.0.12", 60)
    # Failover after a crash would need a third chassis.
    sh("systemctl stop ovn-controller", "host2")
    assert comes_true(lambda: source_address(C1) == "198.18.0.11", 60)
