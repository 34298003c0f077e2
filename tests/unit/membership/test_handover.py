# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The temporary rows around a gateway change, with three real chassis on the dummy datapath. tests/kernel copies real connections."""

from __future__ import annotations

import re
import subprocess
import time

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.connect import Connection
from ansible_collections.overlay.ovn.plugins.module_utils.model.marks import BFD_OWNER, NAT_STATE_OWNER
from ansible_collections.overlay.ovn.plugins.module_utils.ovsdb import operations as op
from ansible_collections.overlay.ovn.plugins.module_utils.tasks.gateway import bfd_start, handover_ports, liveness
from ansible_collections.overlay.ovn.plugins.module_utils.tasks.gateway.temporary_rows import Pair, create_pairs
from ansible_collections.overlay.ovn.plugins.module_utils.tasks.host import nat_state

from ...support.fabric import wait_for_chassis
from ...support.long import rounds
from .test_crashes import STATIC_UPLINK, hosts, until  # noqa: F401  # pylint: disable=unused-import

pytestmark = [pytest.mark.integration, pytest.mark.root, pytest.mark.each_release]
MOVE = {"network": "web", "source": "hv0", "ranked": ["hv1"]}


@pytest.fixture
def site(hosts):  # noqa: F811
    hosts.deploy()
    until(lambda: hosts.bfd_is_up(0, 1) and hosts.bfd_is_up(0, 2))
    return hosts


def names(site):
    tables = ("HA_Chassis_Group", "Logical_Switch", "Logical_Switch_Port")
    return sorted(
        row["name"] for rows in site.northbound.session().read([op.select(each, [], ["name"]) for each in tables]) for row in rows
    )


def claims(site):
    """Return how often each gateway has claimed or released the router."""
    logs = ["".join(path.read_text() for path in host.folder.glob("*controller*.log")) for host in site.hosts]
    return [len(re.findall(r"(Claiming|Releasing|chassis for) lport cr-overlay-web", log)) for log in logs]


def leave(site):
    """Evacuate the standby, and wait until the active gateway has stopped BFD."""
    site.run("chassis_membership", name="hv1", state="evacuated", wait=True)
    until(lambda: not (site.bfd_is_up(0, 1) or site.bfd_is_up(0, 2) or site.bfd_is_up(1, 0) or site.bfd_is_up(1, 2)))
    wait_for_chassis(site.northbound)


def join_by_membership(site, **options):
    return site.run("chassis_membership", name="hv1", wait=True, **options)


def join_by_networks(site, **options):
    site.run("chassis_membership", name="hv1", state="absent")
    networks = [{**site.variables["ovn_networks"][0], "chassis": ["hv0", "hv1"], "chassis_witnesses": ["hv2"]}]
    return site.run("networks", uplinks=site.variables["ovn_uplinks"], networks=networks, wait="sb", **options)


def test_a_joining_standby_does_not_disturb_the_active_gateway(site):
    """This runs with every release in make test-long."""
    rows, before = names(site), claims(site)
    for join in rounds(1, 10) * [join_by_membership, join_by_networks]:
        leave(site)
        result = join(site)
        assert result["changed"] and not result.get("warnings") and "temporary" not in str(result) and names(site) == rows
        wait_for_chassis(site.northbound)
        assert site.bfd_is_up(0, 1) and site.bfd_is_up(1, 0) and site.bfd_is_up(0, 2) and site.leaves(0, through=0)
        assert claims(site) == before
    leave(site)
    join_by_membership(site, start_bfd=False)
    until(lambda: claims(site)[0] > before[0])


@pytest.mark.long
def test_a_dead_witness_costs_no_timeout(site, monkeypatch):
    leave(site)
    before, started = claims(site), time.monotonic()
    monkeypatch.setattr(bfd_start, "SECONDS", 100)
    site.third.controller.stop()
    assert not join_by_membership(site)["warnings"] and claims(site) == before and time.monotonic() - started < 100


@pytest.mark.long
def test_a_broken_tunnel_only_warns(site, monkeypatch):
    rows = names(site)
    leave(site)
    monkeypatch.setattr(bfd_start, "SECONDS", 3)
    site.hosts[1].vsctl("del-port wire")
    (warning,) = join_by_networks(site)["warnings"]
    assert "hv0 and hv1" in warning and site.group()["members"] == ["hv0", "hv1"] and names(site) == rows


def zones(site, number, routers):
    host = site.hosts[number]
    return nat_state._await_zones({"ovs_connection": [host.server.endpoint], "timeout": 10, "chassis": host.name, "routers": routers})


def test_ports_give_a_cold_standby_zones_and_keep_those_of_the_old_gateway(hosts, monkeypatch):  # noqa: F811
    hosts.deploy(ovn_max_gateways=1)
    for host in hosts.hosts:
        host.vsctl("del-port vm")
    rows = names(hosts)
    assert hosts.run("_handover_ports", moves=[MOVE]) == {"changed": False, "copies": [], "warnings": []}, "not the kernel datapath"
    monkeypatch.setattr(handover_ports, "KERNEL", ("dummy",))
    assert not hosts.run("_handover_ports", moves=[{**MOVE, "source": "hv1", "ranked": ["hv0"]}])["copies"], "not the active gateway"
    for name in ("hv0", "hv1"):
        (warning,) = hosts.run("_handover_ports", moves=[MOVE], unreachable=[name])["warnings"]
        assert name in warning
    assert names(hosts) == rows

    copies = hosts.run("_handover_ports", moves=[MOVE])["copies"]
    assert [(each["operation"], each["chassis"]) for each in copies] == 2 * [("export", "hv0"), ("import", "hv1")]
    before = [zones(hosts, number, copies[0]["routers"]) for number in range(2)]
    assert all(each.keys() == {"overlay-web-lr/snat", "overlay-web-lr/dnat"} for each in before)
    hosts.run("chassis_membership", name="hv0", state="evacuated", wait=True)
    wait_for_chassis(hosts.northbound)
    assert [zones(hosts, number, copies[0]["routers"]) for number in range(2)] == before
    hosts.run("_handover_ports")
    assert names(hosts) == rows

    monkeypatch.setattr(liveness, "LAG", 1)
    with hosts.crashed(1):
        result = hosts.run("_handover_ports", moves=[{**MOVE, "source": "hv1", "ranked": ["hv0"]}])
    assert not result["copies"] and "hv1" in result["warnings"][0] and names(hosts) == rows

    with hosts.crashed(0):
        result = hosts.run("_handover_ports", moves=[{**MOVE, "source": "hv1", "ranked": ["hv0", "hv2"]}])
    assert {each["chassis"] for each in result["copies"]} == {"hv1", "hv2"} and "hv0" in result["warnings"][0]


def patch_ports(host):
    command = ["ovs-vsctl", f"--db={host.server.endpoint}", "list-ports", "br-ext"]
    return [name for name in subprocess.check_output(command, text=True).split() if name.startswith("patch-")]


@pytest.mark.parametrize("shared", [False, True], ids=["own", "shared"])
def test_a_returning_gateway_connects_to_the_uplink_before_it_joins(hosts, monkeypatch, shared):  # noqa: F811
    def reports():
        return [hosts.run("networks_info", strangers=True), hosts.run("drift_info"), hosts.run("topology_graph")]

    monkeypatch.setattr(handover_ports, "KERNEL", ("dummy",))
    (web,) = hosts.variables["ovn_networks"]
    second = {
        "name": "www",
        "network": "UPLINK",
        "ipv4_address": "10.10.9.1/24",
        "ipv4_nat": False,
        "ipv6_address": "none",
        "chassis_order": ["hv0", "hv1"],
    }
    hosts.deploy(ovn_uplinks=[{**STATIC_UPLINK, "shared_switch": shared}], ovn_networks=[web, second])
    active, returning = hosts.hosts
    leave(hosts)
    until(lambda: not patch_ports(returning))
    rows, before = names(hosts), reports()

    hosts.run("_handover_ports", moves=[{"network": name, "source": "hv0", "passing": ["hv1"]} for name in ("web", "www")])
    until(lambda: patch_ports(returning) == patch_ports(active))
    switches = 1 if shared else 2
    assert len(patch_ports(returning)) == switches
    assert len(names(hosts)) - len(rows) == 1 + 2 + switches, "one group, and one port for each switch"
    assert reports() == before and hosts.is_settled() and hosts.leaves(1, through=0)

    # The same run of site, or the one after an interruption, can delete the external switches.
    hosts.deploy(ovn_uplinks=[{**STATIC_UPLINK, "shared_switch": not shared}])
    hosts.run("_handover_ports")
    assert hosts.is_settled() and not any("temporary" in name for name in names(hosts))


def interrupt(site):
    """Leave the rows of both steps behind."""
    connection = Connection.of({**site.connections, "timeout": 30})
    create_pairs(connection, BFD_OWNER, [Pair("hv0", "hv2"), Pair("hv2", "hv0")], "chassis hv1")
    create_pairs(connection, NAT_STATE_OWNER, [Pair("hv1", "hv0", "overlay-web-ls-int")])
    wait_for_chassis(site.northbound)


def test_the_rows_of_an_interrupted_run_do_no_harm(site):
    def reports():
        return [
            site.run("chassis_membership_info"),
            site.run("networks_info", strangers=True),
            site.run("drift_info"),
            site.run("topology_graph"),
        ]

    rows, (membership, *others) = names(site), reports()
    interrupt(site)
    assert reports() == [{**membership, "temporary_groups": 3}, *others]
    assert site.is_settled() and site.leaves(1, through=0)
    site.run("chassis_membership", name="hv0", wait=True)
    assert site.run("chassis_membership_info")["temporary_groups"] == 3, "the rows of a concurrent join stay"
    assert not site.run("chassis_membership", name="hv1", wait=True)["changed"]
    assert site.run("chassis_membership_info")["temporary_groups"] == 1
    site.run("_handover_ports")
    assert names(site) == rows

    interrupt(site)
    site.run("networks", networks=site.variables["ovn_networks"], state="absent", force=True)
    assert not names(site)
