# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Consequences are grouped under their cause, and independent problems stay apart."""

from __future__ import annotations

import subprocess
from types import SimpleNamespace
from typing import Any

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.health.listen_addresses import read_checked_vips
from ansible_collections.overlay.ovn.plugins.plugin_utils.reports.health.causes import root_causes
from ansible_collections.overlay.ovn.plugins.plugin_utils.reports.health.data_plane import tunnels as tunnel_findings
from ansible_collections.overlay.ovn.plugins.plugin_utils.reports.health.inbound import ROUTER, Inbound
from ansible_collections.overlay.ovn.plugins.plugin_utils.reports.health.report import build_report
from ansible_collections.overlay.ovn.plugins.plugin_utils.reports.health.routers import Routers
from ansible_collections.overlay.ovn.plugins.plugin_utils.reports.health.site import Site
from ansible_collections.overlay.ovn.plugins.plugin_utils.reports.status import status

from .conftest import EMPTY, UPLINK, run, site_status, summary

pytestmark = pytest.mark.once
DISCONNECTED = "disconnected from the cluster (election timeout)"
HOSTS = ["a", "b", "c"]
INFO = {
    **EMPTY,
    "chassis": [{"name": name, "hostname": name, "tunnels": [f"geneve 198.18.0.{number}"]} for number, name in enumerate(HOSTS, 1)],
}


def tunnels(**bfd: str | None) -> dict[str, Any]:
    rows = [{"chassis": peer, "error": None, "bfd": state} for peer, state in bfd.items()]
    return {"switch": {"tls": False, "foreign_addresses": [], "tunnels": rows}}


def ipsec(check: str, message: str) -> dict[str, Any]:
    return {"features": {"ipsec": {"findings": [{"id": check, "severity": "error", "message": message, "remedy": "Repair it."}]}}}


def test_a_dead_host_explains_only_what_involves_it() -> None:
    observed = {
        "a": {"health": {**tunnels(b="up", c="down"), "northd": {"state": "stopped"}}},
        "c": {"health": {"unreachable": True}},
        "b": {"health": tunnels(a="up", c="down"), **ipsec("ipsec-peer-down", "no connection to 198.18.0.3")},
    }
    report = site_status(INFO, observed, ["a"], HOSTS)
    assert summary(report["health"]) == ["error host-unreachable c", "error northd-down a"]
    assert [line.split()[1] for line in report["problems"]] == ["host-unreachable:", "ipsec-peer-down:", "tunnel-down:", "northd-down:"]
    assert "error tunnel-down c" in summary(site_status(INFO, observed, ["a"], HOSTS, ignore=["host-unreachable"])["health"])


@pytest.mark.parametrize(
    "leader, inactive, state, other_causes",
    [
        ("c", "a", DISCONNECTED, []),
        ("a", "c", DISCONNECTED, []),
        (None, "a", DISCONNECTED, []),
        ("b", "a", DISCONNECTED, ["a"]),
        ("c", "b", DISCONNECTED, ["b"]),
        ("c", "a", "left cluster", ["a"]),
    ],
)
def test_a_partition_explains_only_a_member_that_it_separates_from_the_leader(leader, inactive, state, other_causes) -> None:
    """Host c receives nothing from host a, and always leads the southbound database."""

    def members(host, *messages):
        database = {"name": "OVN_Northbound", "model": "clustered", "running": True, "leader": "6a8e", "status": "cluster member"}
        southbound = {**database, "name": "OVN_Southbound", "role": "leader" if host == "c" else "follower"}
        if host == inactive:
            database.update(leader="", status=state)
            messages = (f"the server is not an active RAFT member: {state}", *messages)
        return {
            "databases": [{**database, "role": "leader" if host == leader else "follower"}, southbound],
            "checks": [{"id": "raft-member", "message": f"OVN_Northbound: {text}", "evaluated": True} for text in messages],
        }

    observed = {
        "a": {"health": tunnels(b="up", c="down"), "members": members("a", "no connection to the server at ssl:198.18.0.3:6643")},
        "b": {"health": tunnels(a="up", c="up"), "members": members("b")},
        "c": {"health": tunnels(a="down", b="up"), "members": members("c", "no connection to the server at ssl:198.18.0.1:6643")},
    }
    observed["c"]["frames"] = {"running": True, "tunnels": {"a": {"receiving": False, "answers_ping": False}}}
    report = site_status(INFO, observed, HOSTS, HOSTS)
    assert summary(report["health"]) == ["error host-network c", *(f"error raft-member {host}" for host in other_causes)]


@pytest.mark.parametrize(
    "gateways, stage, expected",
    [
        ("ac", "ALLOWED", ("gateway-missing", "tunnel-down")),
        ("abc", "ALLOWED", ("router-path", "router-path")),
        ("a", "ALLOWED", ("router-path", "router-path")),
        ("ac", "ENTERED", ("router-path", "router-path")),
    ],
)
def test_a_dead_standby_explains_a_path_that_the_last_gateway_gave_up(gateways, stage, expected) -> None:
    """The southbound database still names a as the active gateway."""
    network = {"name": "net1", "base_name": "overlay-net1", "active_chassis": "a", "chassis": [{"name": name} for name in gateways]}
    probe = {"host": "a", "network": "net1", "family": "IPv4", "nat": False, "path": {"uplink": "UPLINK", "gateway": "198.18.1.1"}}
    observed = {"a": {"health": {**tunnels(b="up", c="down"), "routers": [{"stage": stage}]}}, "b": {"health": tunnels(a="up", c="down")}}
    shared = {"probes": [probe], "sync": {"diagnostics": {"policy_flows": {}, "mac_bindings": {}}}}
    site = Site({**INFO, "networks": [network]}, observed, {}, {name: name for name in HOSTS}, shared)
    findings = [*tunnel_findings(site), *Routers(site).findings()]
    assert (findings[-1].id, findings[root_causes(findings, site)[-1]].id) == expected


@pytest.mark.parametrize(("destination", "lost"), [(["10.10.1.5", 80], []), (["10.10.1.6", 80], [ROUTER]), (["10.10.1.5", 81], [ROUTER])])
def test_a_connection_passes_the_router_only_to_a_backend_of_its_listener(destination, lost) -> None:
    listener = {"target": "198.18.1.9", "protocol": "tcp", "port": 80, "backends": [["10.10.1.5", 80]]}
    probe = {"network": "net1", "host": "a", "inbound": [listener], "connections": [{"entered": True, "destination": destination}]}
    legs = Inbound(Site(INFO, {}, {}, {}), SimpleNamespace(probes=[probe])).legs
    assert [each["place"] for each in legs if not each["works"]] == lost


def test_hosts_are_named_and_related_by_inventory_name_instead_of_system_id() -> None:
    observed = {
        "web1": {"health": tunnels(b="up", c="down")},
        "web2": {"health": tunnels(a="up", c="down"), **ipsec("ipsec-peer-down", "no connection to 198.18.0.3")},
        "web3": {"health": {"unreachable": True}},
    }
    report = build_report(Site(INFO, observed, {}, dict(zip(observed, HOSTS))))
    assert summary(report["health"]) == ["error host-unreachable web3"]
    assert {each["id"] for each in report["health"]["findings"] if each["caused_by"]} == {"ipsec-peer-down", "tunnel-down"}


def test_the_cause_of_a_feature_finding_can_be_on_a_later_host() -> None:
    observed = {"a": ipsec("ipsec-peer-down", "no connection to 198.18.0.2"), "b": ipsec("ipsec-daemon-stopped", "stopped")}
    assert summary(site_status(INFO, observed, [], HOSTS)["health"]) == ["error ipsec-daemon-stopped b"]


def test_without_bfd_the_host_that_receives_nothing_is_named() -> None:
    silent = {"receiving": False, "answers_ping": True, "firewall": [], "ports": ["6081/udp"]}
    observed = {"a": {"health": tunnels(b=None)}, "b": {"health": tunnels(a=None), "frames": {"running": True, "tunnels": {"a": silent}}}}
    report = site_status(INFO, observed, [], HOSTS)["health"]
    assert summary(report) == ["error tunnel-down b"] and "6081/udp" in report["findings"][0]["remedy"]


@pytest.mark.parametrize(
    "switch, bfd, expected",
    [
        ({}, "up", []),
        ({"remote": ["ssl:198.18.0.2:6642", "ssl:198.18.0.1:6642"]}, "up", []),
        ({"remote": ["ssl:198.18.0.1:6642"]}, "up", ["warning chassis-database b"]),
        ({"remote": ["ssl:198.18.9.1:6642"]}, "down", ["error chassis-database b"]),
        ({"remote": []}, "down", ["error chassis-unconfigured b"]),
        ({"system_id": "x"}, "down", ["error chassis-identity b"]),
        ({"addresses": ["198.18.0.9"]}, "down", ["error host-address b"]),
        ({"foreign_addresses": ["198.18.0.2"]}, "down", ["error host-address b"]),
        ({"foreign_addresses": ["198.18.0.2"]}, "up", []),
        ({"unbridged": {"198.18.0.2": "eth0"}}, "down", ["error tunnel-bridge b"]),
    ],
)
def test_the_settings_of_a_host_explain_its_tunnels(switch, bfd, expected) -> None:
    inventory = {"remote": ["ssl:198.18.0.1:6642", "ssl:198.18.0.2:6642"], "addresses": ["198.18.0.2"]}
    observed = {
        "a": {"health": tunnels(b=bfd)},
        "b": {"health": {"switch": {**tunnels(a=bfd)["switch"], "system_id": "b", **inventory, **switch}}, "expected": inventory},
    }
    assert summary(site_status(INFO, observed, [], HOSTS)["health"]) == expected


@pytest.mark.parametrize(
    "ports, migration, expected",
    [
        ({}, {}, ["warning port-binding"]),
        ({"p": []}, {}, ["error port-binding"]),
        ({"p": []}, {"migration": {"from": "a", "to": "b", "state": "ready"}}, []),
    ],
)
def test_a_port_on_the_wrong_host(ports, migration, expected) -> None:
    nic = {
        "network": "n",
        "instance": "vm",
        "name": "eth0",
        "lsp": "p",
        "addresses": [],
        "up": True,
        "chassis": "b",
        "host": "a",
        **migration,
    }
    state = {"has_flows": True, "flow_restore_wait": False, "conntrack": None, "nics_down": {}, "uplinks": {}, "ports": ports}
    assert summary(site_status({**INFO, "nics": [nic]}, {"a": {"health": {"forwarding": state}}}, [], HOSTS)["health"]) == expected


@pytest.fixture(name="read")
def _read(northbound):
    """Return a function that reads two networks from the database, with their gateways and NICs on host a."""
    north = {"nb_connection": [northbound.endpoint]}
    run(
        "networks",
        **north,
        uplinks=[UPLINK],
        networks=[
            {"name": f"n{each}", "network": "UPLINK", "ipv4_address": f"10.0.{each}.1/24", "ipv6_address": "none", "ipv4_nat": True}
            for each in (1, 2)
        ],
        network_nics=[{"network": "n1", "instance": f"c{each}", "ipv4_address": f"10.0.1.1{each}"} for each in (1, 2)],
    )

    def read():
        info = run("networks_info", **north)
        return {
            **info,
            "chassis": INFO["chassis"],
            "networks": [{**each, "active_chassis": "a"} for each in info["networks"]],
            "nics": [{**each, "up": True, "chassis": "a"} for each in info["nics"]],
        }

    return read


@pytest.mark.parametrize(
    "damage, explains",
    [
        ("lsp-set-dhcpv4-options overlay-n1-instance-c2-eth0", False),
        ("lsp-set-addresses overlay-n1-instance-c1-eth0", True),
        ("lr-nat-del overlay-n2-lr", False),
        ("lrp-del overlay-n1-lr-lrp-int", True),
    ],
)
def test_drift_explains_only_its_own_backends(read, northbound, damage, explains) -> None:
    subprocess.run(["ovn-nbctl", f"--db={northbound.endpoint}", *damage.split()], check=True)
    info = {**read(), "health": [{"logical_port": "overlay-n1-instance-c1-eth0", "ip": "10.0.1.11", "port": 80, "status": "offline"}]}
    found = summary(site_status(info, {}, [], HOSTS)["health"])
    assert found[0] == "error configuration-drift" and ("error backend-offline" not in found) == explains


@pytest.mark.parametrize(
    "second, effect", [("online", "1 of 2 backends left (failing: c1)"), ("offline", "no backend left (failing: c1, c2)")]
)
def test_an_offline_backend_names_its_load_balancer(read, northbound, second, effect) -> None:
    run(
        "networks",
        nb_connection=[northbound.endpoint],
        uplinks=[{**UPLINK, "ipv4_routes": ["198.18.2.0/24"]}],
        network_load_balancers=[
            {
                "network": "n1",
                "listen_address": "198.18.2.1",
                "healthcheck": True,
                "backends": [{"name": f"c{each}", "target_address": f"10.0.1.1{each}"} for each in (1, 2)],
                "ports": [{"protocol": "tcp", "listen_port": ["80"], "target_backend": ["c1", "c2"]}],
            }
        ],
    )
    health = [
        {"logical_port": f"overlay-n1-instance-c{number}-eth0", "ip": f"10.0.1.1{number}", "port": 80, "protocol": "tcp", "status": state}
        for number, state in ((1, "offline"), (2, second))
    ]
    with northbound.session() as session:
        faults = status({**read(), "health": health, "checked_vips": read_checked_vips(session)}, [], [])["faults"]
    assert f"198.18.2.1:80/tcp has {effect}" in faults[0]


def test_a_bridge_explains_only_the_pings_that_cross_it(read) -> None:
    info, ports = read(), [f"port overlay-n1-instance-c{each}-eth0" for each in (1, 2)]
    for location, target, explains in [
        ("egress a UPLINK IPv4", "198.18.9.1", True),
        ("a", "198.18.9.1", True),
        ("egress a UPLINK IPv4", ports[1], False),
        ("a", ports[1], False),
        *((f"egress {other}", "198.18.9.1", False) for other in ("a UPLINK DNS", "a UPLINK IPv6", "a OTHER IPv4", "b UPLINK IPv4")),
    ]:
        outage = {"id": "bridge-drift", "severity": "error", "message": "broken", "remedy": "Repair it.", "related": [location]}
        ping = {"from": "c1", "to": target, "address": "198.18.9.1", "expectation": {"name": "ping", "from": ports[:1], "to": [target]}}
        host = {
            "features": {"uplink": {"findings": [outage]}},
            "tests": {"pings": [ping]},
            "health": {"pings": [{"answered": False, "error": ""}]},
        }
        found = summary(site_status(info, {"a": host}, [], HOSTS)["health"])
        assert found[0] == "error bridge-drift a" and ("ping-failed" not in " ".join(found)) == explains, (location, target)
