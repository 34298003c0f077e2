# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Enable, rotate and disable IPsec on a running site. Each test continues from the state that the previous one left."""

from __future__ import annotations

import json
import os
import re
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import pytest
from conftest import ADDRESSES, HERE, comes_true, output, run

PACKAGES = ["openvswitch-ipsec", "strongswan-starter", "strongswan-charon", "libstrongswan-standard-plugins"]
ON, OFF, NEW_CHASSIS = "-eovn_ipsec=true", "-eovn_ipsec=false", f"--inventory={HERE}/ipsec/new_chassis.yml"
PING = "ip netns exec c1 ping -n 10.10.1.12"
BOTH = ("host1", "host2")


def play(name: str, *arguments: str, fails: bool = False) -> str:
    """Run a playbook of the collection and return its output."""
    log = Path(os.environ["KERNEL_STATE"], "playbook.log")
    with log.open("w", encoding="utf-8") as file:
        command = ["ansible-playbook", f"--inventory={HERE}/ipsec/hosts.yml", f"overlay.ovn.{name}", *arguments]
        done = subprocess.run(command, stdin=subprocess.DEVNULL, stdout=file, stderr=subprocess.STDOUT, timeout=1500, check=False)
    text = log.read_text(encoding="utf-8")
    assert bool(done.returncode) == fails, text[-4000:]
    return text


def changed(log: str) -> bool:
    return bool(re.search(r"changed=[1-9]", log))


def mtu() -> int:
    return int(json.loads(output("host1", "ip -n c1 -json link show eth0"))[0]["mtu"])


def reachable() -> bool:
    """Return whether a packet of the instances' full MTU is answered."""
    return run("host1", f"{PING} -c 1 -W 2 -M do -s {mtu() - 28}").returncode == 0


@contextmanager
def underlay() -> Iterator[set[str]]:
    """Capture on host2's underlay interface. Afterwards the set contains the kinds of tunnel packets that were seen."""
    seen: set[str] = set()
    pid = output("host2", "tcpdump --immediate-mode -U -ni eth1 -w - > /tmp/capture 2> /tmp/tcpdump & echo $!").strip()
    try:
        assert comes_true(lambda: "listening" in output("host2", "cat /tmp/tcpdump"))
        yield seen
    finally:
        run("host2", f"kill {pid}")
    filters = {"esp": "esp", "geneve": "udp dst port 6081", "fragment": "esp and ip[6:2] & 0x3fff != 0"}
    seen.update(name for name, match in filters.items() if output("host2", f"tcpdump -c 1 -nr - '{match}' < /tmp/capture"))


def traffic() -> set[str]:
    """Return the kinds of packets that carry a successful ping."""
    with underlay() as seen:
        assert comes_true(reachable, 30)
    return seen


@contextmanager
def interruption(label: str) -> Iterator[None]:
    """Ping ten times a second, and print the duration of each series of lost packets."""
    pid = output("host1", f"{PING} -i 0.1 -w 1500 > /tmp/ping 2>&1 & echo $!").strip()
    try:
        yield
        assert comes_true(reachable, 30)
    finally:
        run("host1", f"sleep 1; kill -INT {pid}")
    answered = [0, *sorted(map(int, re.findall(r"icmp_seq=(\d+) ttl", output("host1", "cat /tmp/ping"))))]
    gaps = [(after - before - 1) / 10 for before, after in zip(answered, answered[1:]) if after - before > 1]
    print(f"\n{label}: interruptions in seconds: {gaps}, of {answered[-1]} pings")


@contextmanager
def dropping_esp(host: str) -> Iterator[None]:
    """Drop incoming ESP packets, but let the key exchange pass."""
    output(
        host,
        "nft 'add table inet lab; add chain inet lab in { type filter hook input priority 0; }; add rule inet lab in meta l4proto esp drop'",
    )
    try:
        yield
    finally:
        output(host, "nft delete table inet lab")


def leftovers(host: str) -> str:
    files = "/etc/ipsec.d/*/overlay-ovn-* /etc/ovn/pki/ipsec /etc/ansible/facts.d/* /etc/systemd/system/*/*ipsec*"
    return run(host, f"ip xfrm policy; ip xfrm state; pgrep charon; ls -d {files}; ovs-vsctl list Open_vSwitch | grep ipsec.d").stdout


def test_site_starts_unencrypted() -> None:
    for host in ADDRESSES:
        subprocess.run(
            [HERE.parent / "tools/kernel-lab", "packages", host[-1], os.environ["LAB_SUITE"], *PACKAGES], check=True, capture_output=True
        )
    for host in BOTH:
        output(host, f"systemctl start instance@c{host[-1]}")
    play("site")
    for host in BOTH:
        # The DHCP client's route keeps the previous MTU until the lease is renewed.
        output(host, f"ip -n c{host[-1]} route replace 10.10.1.0/25 dev eth0")
    assert (traffic(), mtu()) == ({"geneve"}, 1442)


@pytest.mark.parametrize("tags", ["all", "networks,nics"])
def test_userspace_datapath_is_rejected_before_any_change(tags: str) -> None:
    log = play("site", ON, f"--tags={tags}", "-eovn_bridge_datapath_type=netdev", fails=True)
    assert "ovn_bridge_datapath_type (host1)" in log
    assert not changed(log)


def test_check_mode_changes_nothing() -> None:
    assert "overlay-ovn-ipsec-required.service" in play("site", ON, "--check", "--diff")
    assert (leftovers("host2"), mtu()) == ("", 1442)


def test_enabling_is_rolled_back_if_a_firewall_drops_esp() -> None:
    output("host2", "apt-get -qy install nftables")
    with dropping_esp("host2"):
        assert "received from 198.18.0.11" in " ".join(play("site", ON, "-eovn_ipsec_timeout=30", fails=True).split())
        assert (traffic(), mtu()) == ({"geneve"}, 1442)


def test_switch_on() -> None:
    with interruption("enable"):
        play("site", ON)
    assert (traffic(), mtu()) == ({"esp"}, 1402)


def test_run_without_the_variable_changes_nothing() -> None:
    log = play("site")
    assert not changed(log) and "overlay.ovn.ipsec :" not in log, log


def test_a_manual_change_invalidates_the_plan_and_is_repaired() -> None:
    approval = re.findall(r"ovn_plan_id=plan-\w+", play("site", "--check"))[0]
    output("host2", "ip xfrm policy deleteall action block")
    assert "ovn_plan_id: " in play("site", "-e", approval, fails=True)
    assert changed(play("site")) and output("host2", "ip xfrm policy list action block")


def test_limited_run_cannot_disable_encryption() -> None:
    log = play("site", OFF, "--limit=host1", fails=True)
    assert "ovn_ipsec: " in log
    assert not changed(log)


def test_no_clear_text_while_the_ike_daemons_are_stopped() -> None:
    with underlay() as seen:
        for host in BOTH:
            output(host, "systemctl stop strongswan-starter")
        assert not reachable()
        assert "ipsec-daemon-stopped" in play("status", fails=True)
        for host in BOTH:
            output(host, "systemctl start strongswan-starter")
        assert comes_true(reachable, 30)
    assert seen == {"esp"}


def causes(folder: Path) -> list[tuple[str, str]]:
    """Run the status playbook, which must fail, and return the ID and host of each cause."""
    play("status", f"-eovn_status_json={folder}/health.json", fails=True)
    return [(each["id"], each["host"]) for each in json.loads((folder / "health.json").read_text())["findings"] if not each["caused_by"]]


def test_status_names_esp_that_is_blocked_after_the_tunnel_has_worked(tmp_path: Path) -> None:
    assert "No problems found." in play("status")
    with dropping_esp("host2"):
        assert not reachable()
        assert causes(tmp_path) == [("ipsec-not-receiving", "host2")]
    assert traffic() == {"esp"}


def test_status_names_flushed_policies_and_the_remedy_restores_them(tmp_path: Path) -> None:
    output("host2", "ip xfrm policy flush; ip xfrm state flush")
    assert not reachable()
    assert causes(tmp_path) == [("ipsec-not-enforced", "host2")]
    play("site")
    output("host2", "systemctl restart strongswan-starter")
    assert traffic() == {"esp"}


@pytest.mark.parametrize(
    "command",
    [
        "systemctl restart openvswitch-ipsec",
        "systemctl restart strongswan-starter",
        "systemctl kill --signal=KILL strongswan-starter; ip xfrm state flush",
    ],
    ids=["monitor", "strongswan", "crash"],
)
def test_traffic_resumes_after_a_restart(command: str) -> None:
    with underlay() as seen, interruption(command):
        output("host2", f"{command}; sleep 5")
    assert seen == {"esp"}


@pytest.mark.parametrize("what", ["certificates", "authorities"])
def test_rotate(what: str) -> None:
    commands = ("ovs-vsctl get Open_vSwitch . other_config:certificate", "ipsec listcacerts | grep subject: | sort -u")
    certificate, cas = (output("host2", command) for command in commands)
    with underlay() as seen, interruption(f"rotate {what}"):
        play("rotate", f"-eovn_rotate={what}")
    assert seen == {"esp"}
    assert output("host2", commands[0]) != certificate
    assert (cas in output("host2", commands[1])) == (what == "certificates")


def test_switch_off() -> None:
    with interruption("disable"):
        play("site", OFF)
    assert (traffic(), mtu()) == ({"geneve"}, 1442)
    assert [leftovers(host) for host in BOTH] == ["", ""]
    assert "ovs-monitor-ipsec" not in output("host2", "cat /etc/ipsec.conf /etc/ipsec.secrets")


def test_new_chassis_joins_with_a_limited_run() -> None:
    play("site", ON)
    play("site", NEW_CHASSIS, "--limit=host3")
    assert json.loads(output("host3", "cat /etc/ansible/facts.d/ovn_ipsec.fact")) == {"verified": True}
    play("site", NEW_CHASSIS, "--tags=ovn_underlay_firewall")
    assert play("status", "-v", NEW_CHASSIS).count("2 of 2 tunnels") >= 3


def test_disable_while_a_chassis_is_evacuated() -> None:
    play("evacuate", NEW_CHASSIS, "-eovn_hosts=host3")
    play("site", NEW_CHASSIS, OFF, "--limit=host1,host2")
    assert (traffic(), mtu()) == ({"geneve"}, 1442)
    assert [leftovers(host) for host in BOTH] == ["", ""]
    play("return_to_service", NEW_CHASSIS, "-eovn_hosts=host3")
    assert leftovers("host3") == ""


def test_enable_while_a_chassis_is_evacuated() -> None:
    play("evacuate", NEW_CHASSIS, "-eovn_hosts=host3")
    play("site", NEW_CHASSIS, ON, "--limit=host1,host2")
    play("return_to_service", NEW_CHASSIS, "-eovn_hosts=host3")
    assert "ESTABLISHED" in output("host3", "ipsec status")
    assert (traffic(), mtu()) == ({"esp"}, 1402)


def test_decommission_keeps_the_other_chassis_encrypted() -> None:
    play("decommission", NEW_CHASSIS, "-eovn_hosts=host3", "-eovn_decommission_confirm=true")
    assert (leftovers("host3"), traffic()) == ("", {"esp"})


def test_an_upgrade_sends_no_clear_text() -> None:
    packages = ["ovn-central", "ovn-host", "ovn-common", "openvswitch-switch", "openvswitch-common", "openvswitch-ipsec"]
    for host in BOTH:
        subprocess.run([HERE.parent / "tools/kernel-lab", "packages", host[-1], "sid", *packages], check=True, capture_output=True)
    before = output("host2", "ovs-appctl version")
    with underlay() as seen, interruption("upgrade"):
        play("upgrade")
    assert seen == {"esp"} and output("host2", "ovs-appctl version") != before
    assert "No problems found." in play("status")


def test_teardown() -> None:
    play("teardown", "-e", "ovn_teardown_confirm=true")
    assert [leftovers(host) for host in BOTH] == ["", ""]
    assert output("host1", "ovn-nbctl get NB_Global . ipsec").strip() == "false"
