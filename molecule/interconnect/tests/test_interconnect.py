# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Two sites from deployment to removal. Each test continues from the state that the previous one left."""

from __future__ import annotations

import re
import subprocess
import time
from ipaddress import ip_address, ip_network
from pathlib import Path

from lab import LAB, PROGRAMS, PROJECT, Instance, Run, comes_true, host, install_programs, rows, run_playbook_command, underlay
from loss import pinging

SCENARIO = Path(__file__).parents[1]
EAST, WEST = Instance("c1", "host1", "web", "c1"), Instance("c2", "outside", "web", "c2")
FAMILIES, MEMBERS = ("inet", "inet6"), ("outside", "host1", "host3")
CENTRAL = (*MEMBERS, "host2")
CLUSTER, ONLY = f"--inventory={SCENARIO / 'cluster'}", "--tags=ovn_interconnect"
IDENTITY = "/etc/ovn/pki/central/current"


def play(site: str, name: str, *options: str, rc: int = 0) -> Run:
    run = run_playbook_command(["ansible-playbook", f"--inventory={SCENARIO / site}", *options, str(PROJECT / "playbooks" / f"{name}.yml")])
    print(run.text)
    assert run.rc == rc
    return run


def targets() -> dict[str, str]:
    return {family: WEST.address(family) for family in FAMILIES}


def is_connected() -> bool:
    return bool(comes_true(lambda: all(map(EAST.pings, targets().values())), 60))


def west_gateway_is(name: str) -> bool:
    """Return whether site east starts to send to this chassis."""

    def is_bound() -> bool:
        return rows("ovn-sbctl", "port_binding", "chassis", where="type=remote") == [
            {"chassis": each["_uuid"]} for each in rows("ovn-sbctl", "chassis", "_uuid", where=f"name={name}")
        ]

    return bool(comes_true(is_bound, 60))


def opens(client: str, endpoint: str, files: str = IDENTITY) -> bool:
    """Return whether the server accepts the client's certificate. The client accepts any server."""
    return host(client).run(f"ovsdb-client --timeout=10 -p {files}/key.pem -c {files}/cert.pem -C none list-dbs ssl:{endpoint}").rc == 0


def learned_routes(central: str) -> list[str]:
    routes = rows("ovn-nbctl", "logical_router_static_route", "ip_prefix", "external_ids", on=central)
    return sorted(each["ip_prefix"] for each in routes if "ic-learned-route" in each["external_ids"])


def protected_hosts(name: str) -> set[str]:
    """Return the lab hosts to which a host's underlay firewall drops masqueraded traffic."""
    (rule,) = re.findall(r"ip daddr (.*) counter .* drop", host(name).check_output("nft list chain inet overlay_ovn_underlay masqueraded"))
    ranges = [(ip_network(first)[0], ip_network(last or first)[-1]) for first, last in re.findall(r"([\d./]+)-?([\d.]*)", rule)]
    return {each for each in CENTRAL for first, last in ranges if first <= ip_address(underlay(each)) <= last}


def daemons_are_connected() -> bool:
    """Return whether every ovn-ic has a connection to both interconnection databases. One to a RAFT follower lasts only a moment."""

    def connections() -> set[str]:
        command = "ss -Htnp state established dport = 6645 or dport = 6646 | awk '/\"ovn-ic\"/ { print $3, $4 }'"
        return {line for name in CENTRAL for line in host(name).check_output(command).splitlines()}

    before = connections()
    time.sleep(1)
    return len(before & connections()) == 2 * len(CENTRAL)


def test_check_mode_on_new_hosts_changes_nothing() -> None:
    play("east", "site", "--check", "--diff")
    assert not any(host(name).file("/etc/overlay-ovn/interconnect").exists for name in MEMBERS)


def test_the_first_site_waits_for_its_peer() -> None:
    play("east", "site")
    assert opens("host1", "198.18.0.1:6645") and not learned_routes("host1")


def test_an_overlapping_subnet_is_rejected_before_any_change() -> None:
    run = play("west", "site", "-e", "subnet=10.10.1.129/25", rc=2)
    assert "ovn_interconnect_peers[0]" in run.text and not any(run.changed.values())


def test_the_second_site_completes_the_peering() -> None:
    play("west", "site")
    assert comes_true(lambda: len(EAST.addresses()) == len(WEST.addresses()) == 2, 90)
    assert is_connected() and WEST.pings(EAST.address("inet")) and EAST.pings("198.18.1.1")
    assert learned_routes("host2") == ["10.10.1.0/24", "fd42:10:1::/64"]


def test_only_declared_and_random_ipv6_sources_reach_the_other_site() -> None:
    assert not EAST.pings_from("10.10.1.99", WEST.address("inet"))
    assert not EAST.pings_from("fd42:10:1::99", WEST.address("inet6"))
    assert comes_true(lambda: EAST.pings_from("fd42:10:1:0:abcd:1:2:3", WEST.address("inet6")))


def test_the_underlay_firewalls_protect_the_gateways_of_the_other_site() -> None:
    play("east", "site")
    assert protected_hosts("host1") >= {"host2", "host3"}
    assert all("host1" in protected_hosts(name) for name in ("host2", "host3", "outside"))
    assert is_connected()


def test_acls_apply_to_untranslated_addresses() -> None:
    install_programs(WEST.host)
    host(WEST.host).run(f"systemd-run --unit=listen ip netns exec c2 python3 {PROGRAMS}/listen.py c2 80 81")
    assert comes_true(lambda: ":81 " in WEST.output("ss -ltn"))
    for family, address in targets().items():
        allowed, denied = (EAST.run(f"timeout 5 bash -c 'cat < /dev/tcp/{address}/{port}'").stdout for port in (80, 81))
        assert (allowed, denied) == (f"c2 {EAST.address(family)}\n", "")


def test_certificates_do_not_open_the_databases_of_another_site() -> None:
    for client, own, other in (("host1", "198.18.0.11", "198.18.0.12"), ("host2", "198.18.0.12", "198.18.0.11")):
        assert opens(client, f"{own}:6641") and opens(client, "198.18.0.1:6645")
        assert not opens(client, f"{other}:6641") and not opens(client, f"{other}:6642")
        assert not opens("outside", f"{own}:6641", "/etc/overlay-ovn/interconnect/database/server/current")
    assert not opens("host3", "198.18.0.1:6645", "/etc/ovn/pki/chassis/current")


def test_the_databases_grow_into_a_cluster_without_an_outage() -> None:
    with pinging(EAST, targets(), "the databases become a cluster") as loss:
        for site in ("east", "west"):
            play(site, "site", CLUSTER, ONLY)
    status = host("host3").check_output("ovs-appctl -t /var/run/ovn/ovn_ic_sb_db.ctl cluster/status OVN_IC_Southbound")
    assert status.partition("Servers:")[2].count(" at ssl:") == 3
    loss.require_below(1)


def test_another_run_changes_nothing_and_finds_no_drift() -> None:
    assert not any(play("east", "site", CLUSTER, "-e", "ovn_prune=true", "-e", "ovn_wait=hv").changed.values())
    play("east", "drift", CLUSTER)


def test_a_manual_change_on_a_database_host_invalidates_the_plan_and_is_repaired() -> None:
    unchanged = play("east", "site", CLUSTER, "--check").text
    assert "overlay.ovn.interconnect :" not in unchanged
    host("outside").check_output("systemctl disable ovn-ovsdb-server-ic-nb")
    assert "ovn_plan_id: " in play("east", "site", CLUSTER, "-e", re.findall(r"ovn_plan_id=plan-\w+", unchanged)[0], rc=2).text
    play("east", "site", CLUSTER)
    host("outside").check_output("systemctl is-enabled ovn-ovsdb-server-ic-nb")


def test_status_shows_the_peering_and_a_stopped_daemon() -> None:
    assert "west/web" in play("east", "status", "-v", CLUSTER).text
    host("host1").check_output("systemctl stop ovn-ic")
    try:
        assert "ovn-ic" in play("east", "status", CLUSTER, rc=2).text
    finally:
        host("host1").check_output("systemctl start ovn-ic")


def test_ca_rotation_revokes_the_old_certificate() -> None:
    host("host1").check_output(f"cp -rLT {IDENTITY} /run/old")
    play("east", "rotate", CLUSTER, "-e", "ovn_rotate=authorities")
    for address in ("198.18.0.1", "198.18.0.11", "198.18.0.13"):
        assert opens("host1", f"{address}:6646") and not opens("host1", f"{address}:6646", "/run/old")
    assert is_connected()


def test_a_backup_can_be_fetched_and_restored(tmp_path: Path) -> None:
    play("east", "backup", CLUSTER, "-e", "ovn_central_backup_name=before", "-e", f"ovn_central_backup_fetch_dir={tmp_path}")
    assert {each.name for each in (tmp_path / "before").iterdir()} == {"ovnnb_db.db", "ovnsb_db.db", "ovn_ic_nb_db.db", "ovn_ic_sb_db.db"}
    host("outside").check_output("ovn-ic-nbctl --no-leader-only ts-add later")
    host("outside").check_output(
        "ovsdb-client --no-leader-only restore unix:/var/run/ovn/ovn_ic_nb_db.sock < /var/backups/ovn-interconnect/before/ovn_ic_nb_db.db"
    )
    assert "later" not in host("outside").check_output("ovn-ic-nbctl --no-leader-only ts-list") and is_connected()


def test_evacuation_moves_the_gateway() -> None:
    # The CA rotation has restarted the databases. ovn-ic waits up to 8 s between attempts to find their leaders, and until it succeeds,
    # site east would keep sending to the evacuated gateway.
    assert comes_true(daemons_are_connected, 60) and west_gateway_is("host3")
    with pinging(EAST, targets(), "evacuation") as loss:
        play("west", "evacuate", CLUSTER, "-e", "ovn_hosts=host3")
        assert west_gateway_is("host2") and is_connected()
    play("west", "return_to_service", CLUSTER, "-e", "ovn_hosts=host3")
    loss.require_below(2)


def test_traffic_survives_the_loss_of_a_gateway_and_database_host() -> None:
    assert west_gateway_is("host3") and is_connected()
    try:
        with pinging(EAST, targets(), "gateway failure") as loss:
            subprocess.run(["podman", "pause", f"{LAB}-host3"], check=True)
            assert west_gateway_is("host2") and is_connected()
    finally:
        subprocess.run(["podman", "unpause", f"{LAB}-host3"], check=True)
    assert west_gateway_is("host3") and is_connected()
    # If the host was also a RAFT leader, failover has to wait for an election and for ovn-ic to reconnect.
    loss.require_below(30)


def test_teardown_leaves_no_learned_route_in_either_site() -> None:
    play("east", "teardown", CLUSTER, "-e", "ovn_teardown_confirm=true")
    assert comes_true(lambda: not learned_routes("host1") + learned_routes("host2"))
    assert not rows("ovn-sbctl", "chassis", "name") and not rows("ovn-nbctl", "logical_switch", "name")
    assert not opens("host1", "198.18.0.1:6645") and opens("host2", "198.18.0.11:6645")


def test_disabling_the_last_site_removes_all_services() -> None:
    play("west", "site", CLUSTER, ONLY, "-e", "ovn_interconnect_site=")
    assert rows("ovn-nbctl", "logical_router", "name", on="host2") == [{"name": "overlay-web-lr"}]
    assert "is-interconn" not in host("host3").check_output("ovs-vsctl get Open_vSwitch . external_ids")
    for name in CENTRAL:
        assert host(name).run("pgrep -f 'ovn[-_]ic'").rc == 1
        assert not host(name).run("find /etc/systemd/system /etc/overlay-ovn -name 'ovn*-ic*' -o -path '*/interconnect/*'").stdout
