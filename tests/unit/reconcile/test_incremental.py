# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""After any task, the southbound database equals the result of a full recomputation."""

from __future__ import annotations

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.northd import Workarounds
from ansible_collections.overlay.ovn.plugins.module_utils.prerequisites.incremental import has_incremental_bugs
from ansible_collections.overlay.ovn.plugins.module_utils.prerequisites.releases import is_older

from ...support.frames import SYN
from ...support.long import rounds, seeds
from ...support.recompute import recompute_differences, settle
from ...support.tenants import network, nic, syn, uplinked
from ..acl import random_sites as acl_sites
from ..acl.conftest import ALLOW, Site
from ..traffic import random_sites as traffic_sites
from . import test_northd_lives
from .test_northd_lives import one_round

pytestmark = pytest.mark.each_release
northd = test_northd_lives.northd
# A DNS record would make ovn-northd recompute for every new NIC. OVN 26.03 has the bug only with logged rules.
SITE = {
    "networks": [network("a1", dns_mode="none")],
    "network_acls": [{"name": "open", "ingress": [ALLOW], "egress": [ALLOW]}],
    "network_nics": [nic("a1", 10, "open", security_acls_default_ingress_logged=True), nic("a1", 11)],
}
LATE = nic("a1", 13, "open", security_acls_default_ingress_logged=True)
NIC_OPTIONS = [{}, {}, {"enabled": False}, {"connected": False}, {"mtu": 1300}, {"port_security": True}, {"requested_chassis": "hv0,hv1"}]
RULE = {"direction": "to-lport", "priority": 1, "match": "tcp", "action": "drop", "log": True}
ADVERTISING = {
    "name": "rp",
    "mac": "02:00:00:00:00:01",
    "networks": ["10.0.0.1/24", "fd42::1/64"],
    "ipv6_ra_configs": {"address_mode": "slaac", "send_periodic": "true"},
}
SNAT = {"type": "snat", "external_ip": "198.18.1.1", "logical_ip": "10.0.0.0/24"}


def port(name, **options):
    return {"switches": [{"name": "s", "ports": [{"name": name, **options}]}]}


def group(name, **options):
    return {"port_groups": [{"name": name, **options}]}


def router(**options):
    return {"routers": [{"name": "r", **options}]}


def receives_broadcasts(fabric, seconds=10):
    fabric.attach([*SITE["network_nics"], LATE])
    packet = syn(nic("a1", 10), LATE, 4, 5000, "255.255.255.255")._replace(destination_mac="ff:ff:ff:ff:ff:ff", protocol="udp")
    number = fabric.connect("a1h10", packet)
    assert fabric.wait(lambda: "a1h11" in dict(fabric.seen(number, SYN)))
    return fabric.wait(lambda: LATE["instance"] in dict(fabric.seen(number, SYN)), seconds)


def add_late_nic(site):
    for task in (SITE, {"network_nics": [LATE]}):
        site.document(**task)
        settle(site.server)


def test_a_later_nic_with_acls_receives_broadcasts(northbound, fabric):
    add_late_nic(Site(northbound))
    assert receives_broadcasts(fabric)


def test_an_unchanged_task_restores_broadcasts(northbound, fabric, monkeypatch):
    if is_older(northbound.session().schema, "25.03") or not has_incremental_bugs(northbound.session()):
        pytest.skip("this release does not have the bug")
    site, task = Site(northbound), {**SITE, "sb_connection": [fabric.southbound.endpoint], "wait": "sb"}
    monkeypatch.setattr(f"{Workarounds.__module__}.needs_recompute", lambda *arguments: False)
    add_late_nic(site)
    for check in (True, False):
        assert not receives_broadcasts(fabric, 0.2)
        result = site.document(check, **task)
        assert result["changed"] and result["repaired_ports"] == ["overlay-a1-instance-a1h13-eth0"]
    assert not site.document(**task)["changed"]
    assert receives_broadcasts(fabric)


def test_repair_ignores_disabled_ports_and_an_unreachable_database(database, northd, short_path):
    database.topology(port("p", enabled=False), wait="sb")
    task = {"sb_connection": [northd.southbound.endpoint], "wait": "sb"}
    assert not database.topology(port("p"), **task)["changed"]
    database.nbctl("--wait=sb", "lsp-set-enabled", "p", "enabled")
    assert not database.topology(port("p"), sb_connection=[f"unix:{short_path}/missing"])["changed"]
    database.topology(port("p"), **task)
    assert recompute_differences(database.server, northd.southbound) == []


def test_a_plain_nic_forces_no_recomputation(database, northd):
    site = Site(database.server)
    site.document(**SITE)
    settle(database.server)
    with one_round(northd):
        before = site.rows("NB_Global")[0]["options"]
        site.document(network_nics=[nic("a1", 12)])
        assert site.rows("NB_Global")[0]["options"] == before
    assert recompute_differences(database.server, northd.southbound) == []


@pytest.mark.parametrize("version", [4, 6])
def test_a_router_keeps_answering_for_a_changed_forward(database, northd, version):
    site, address = Site(database.server), traffic_sites.ADDRESSES[version][1]
    forward = {"network": "a1", "listen_address": address, "target_instance": "a1h10"}
    ports = [{"protocol": each, "listen_port": "80", "target_instance": "a1h10"} for each in ("tcp", "udp")]
    site.document(
        uplinks=[traffic_sites.UPLINK],
        networks=[network("a1", **uplinked(nat=True))],
        network_nics=[nic("a1", 10)],
        network_forwards=[{**forward, "ports": ports}],
    )
    settle(database.server)
    site.document(network_forwards=[{**forward, "ports": ports[1:]}])
    assert recompute_differences(database.server, northd.southbound) == []


def test_low_level_changes(database, northd):
    """ovn-northd processes the tasks of each step together."""
    virtual = {"virtual-ip": "10.0.0.9", "virtual-parents": "parent"}
    to_router = {"type": "router", "addresses": ["router"], "options": {"router-port": ADVERTISING["name"]}}
    steps = {
        "first port": [port("a")],
        "port with an ACL": [port("b") | group("g", ports=["b"], acls=[RULE])],
        "port, then an ACL": [port("c"), group("h", ports=["a"], acls=[RULE])],
        "deleted ACL, then a port": [group("h", acls=[{**RULE, "state": "absent"}]), port("d")],
        "port and meter": [port("e"), {"meters": [{"name": "m", "unit": "pktps", "bands": [{"action": "drop", "rate": 1}]}]}],
        "port and router": [port("f"), {"routers": [{"name": "r"}]}],
        "disabled port": [port("off", enabled=False)],
        "enable": [port("off", enabled=True)],
        "flooding": [port("a", options={"mcast_flood": "true"})],
        "deleted group": [group("h", state="absent")],
        "recreated group": [group("h", ports=["a"])],
        "deleted group with an ACL": [group("g", state="absent"), port("i")],
        "virtual port": [port("v", type="virtual", addresses=["02:00:00:00:00:09 10.0.0.9"], options=virtual)],
        "its parent": [port("parent", addresses=["02:00:00:00:00:08 10.0.0.8"])],
        "advertising router": [router(ports=[ADVERTISING]) | port("to-r", **to_router)],
        "load balancer": [{"load_balancers": [{"name": name, "vips": {"10.0.0.7:80": "10.0.0.8:80"}} for name in ("x", "y")]}],
        "attached load balancer": [router(load_balancer=["x"])],
        "new backend": [{"load_balancers": [{"name": "x", "vips": {"10.0.0.7:80": "10.0.0.6:80"}}]}],
        "load balancer group": [{"load_balancer_groups": [{"name": "all"}]} | router(load_balancer_group=["all"])],
        "its member": [{"load_balancer_groups": [{"name": "all", "load_balancer": ["y"]}]}],
        "NAT rule": [router(nat=[SNAT])],
        "deleted NAT rule": [router(nat=[{**SNAT, "state": "absent"}])],
    }
    found = {}
    for title, tasks in steps.items():
        with one_round(northd):
            for task in tasks:
                database.topology(task)
        found[title] = recompute_differences(database.server, northd.southbound)
    assert not any(found.values()), str({title: some[:2] for title, some in found.items() if some})


@pytest.mark.parametrize("seed", seeds(rounds(1, 2)))
@pytest.mark.parametrize("subject", ["acls", "listeners"])
def test_random_changes(database, northd, subject, seed):
    site, flavor = Site(database.server), ("lxd", "incus")[seed % 2]
    generator = acl_sites.RandomSite(seed, (flavor,)) if subject == "acls" else traffic_sites.RandomSite(str(seed), flavor)
    random = generator.random

    def run(task):
        site.document(**{"uplinks": [], **task, "networks": [{**each, "dns_mode": "none"} for each in task.get("networks", ())]})

    def change():
        """A change to few resources is more likely to be processed incrementally."""
        if random.random() < 0.5:
            acls = [each["name"] for each in generator.config["network_acls"] if each["name"] != acl_sites.A2_ONLY]
            extra = nic("a1", random.randrange(20, 26), *random.sample(acls, random.choice((0, 1, 1))))
            extra |= {"security_acls_default_ingress_logged": random.random() < 0.5, **random.choice(NIC_OPTIONS)}
            return {"network_nics": [extra], "state": random.choice(["present", "present", "absent"])}
        task = generator.change()
        if subject == "acls":
            return task
        kind = random.choice([kind for kind, listed in task.items() if listed])
        return {kind: task[kind][:1]}

    def cached_rows():
        """A task that deletes these waits for ovn-northd, so the next task cannot be in the same round."""
        return {row["_uuid"] for table in ("Load_Balancer", "Port_Group") for row in site.rows(table)}

    run(generator.config)
    settle(database.server)
    for dummy in range(rounds(6, 50)):
        tasks, before = [change()], cached_rows()
        with one_round(northd):
            run(tasks[0])
            if before <= cached_rows() and random.random() < 0.5:
                tasks.append(change())
                run(tasks[1])
        found = recompute_differences(database.server, northd.southbound)
        assert not found, "\n".join([str(tasks), *found[:10]])
