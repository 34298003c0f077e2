# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""What an instance decides for itself is no error, and a healthy report is short."""

from __future__ import annotations

import pytest

from ansible_collections.overlay.ovn.plugins.plugin_utils.contract.step import Context
from ansible_collections.overlay.ovn.plugins.plugin_utils.plan import status
from ansible_collections.overlay.ovn.plugins.plugin_utils.reports.health import data_plane, hosts, pings
from ansible_collections.overlay.ovn.plugins.plugin_utils.reports.health.routers import Routers
from ansible_collections.overlay.ovn.plugins.plugin_utils.reports.health.site import Site

from ...support.status import InspectedSite
from .conftest import summary

pytestmark = pytest.mark.once
PORT = "overlay-net0-instance-guest-eth0"
LOST = {"answered": False, "error": ""}


def link(state):
    return {"nics_down": {PORT: {"name": "tap0", "state": state}}}


@pytest.mark.parametrize(
    "nic, is_up, forwarding, ping, expected",
    [
        ({"type": "tap"}, True, link("no carrier"), LOST, "warning nic-down"),
        ({"type": "tap"}, False, link("missing"), LOST, "error nic-down"),
        ({"type": "link"}, False, link("missing"), LOST, "warning nic-down"),
        ({"type": "link"}, False, {}, LOST, "error nic-down"),
        ({"netns": "guest"}, False, {"stopped": [PORT]}, LOST, "warning nic-down"),
        ({"netns": "guest"}, False, link("missing"), LOST, "error nic-down"),
        ({"type": "tap"}, True, {}, LOST, "warning ping-failed"),
        ({"netns": "guest"}, True, {}, {**LOST, "filtered": True}, "warning ping-failed"),
        ({"netns": "guest"}, True, {}, LOST, "error ping-failed"),
    ],
)
def test_a_silent_guest(nic, is_up, forwarding, ping, expected):
    class Silent(InspectedSite):
        def _networks_info(self, host, arguments):
            info = super()._networks_info(host, arguments)
            info["nics"][0].update(up=is_up, chassis="h0" if is_up else None)
            return info

        def _survey(self, host, arguments):
            survey = super()._survey(host, arguments)
            health = survey["checks"][0]["result"]
            health["forwarding"].update(forwarding)
            health["pings"] = [ping] * len(health["pings"])
            return survey

        def _reachability(self, _host, _arguments):
            return {"expectations": []}

    site = Silent(3, 0, 1)
    site.variables["ovn_instances"] = [
        {"name": name, "host": "h0", "nics": [{"network": "net0", "ipv4_address": address, **options}]}
        for name, address, options in (("guest", "10.0.0.8", nic), ("other", "10.0.0.9", {"netns": "other"}))
    ]
    assert set(summary(site.status())) == {expected}


def test_details_need_verbosity():
    site, counts = InspectedSite(10, 100, 10), []
    assert site.status()["status"] == "ok"
    for verbosity in (0, 1):
        site.variables["ansible_verbosity"] = verbosity
        status.report(context := Context(site.site("h0"), None))
        counts.append(len(context.lines))
    assert counts[0] < 20 and counts[1] > 200


RULE = {"table": "ACL", "uuid": "1", "parent": "net0", "parent_table": "Logical_Switch", "column": "acls", "columns": {}}


@pytest.mark.parametrize("diagnosis", [{}, {"reason": "no route"}, {"rule": RULE}], ids=["unknown", "traced", "unmanaged"])
@pytest.mark.parametrize(
    "optional, expectation, is_error",
    [
        (True, (), False),
        (False, (), True),
        (True, ("icmp", "guest", "198.18.1.1"), True),
        (True, ("tcp port 22", "guest", "198.18.1.1"), False),
        (True, ("icmp", "other", "198.18.1.1"), False),
        (True, ("icmp", "guest", "outside"), False),
    ],
)
def test_a_lost_ping_to_the_gateway_is_an_error_only_if_it_is_declared(optional, expectation, is_error, diagnosis):
    network = {"name": "net0", "base_name": "overlay-net0", "active_chassis": "h0", "chassis": []}
    nic = {"network": "net0", "instance": "guest", "name": "eth0", "lsp": PORT, "chassis": "h0"}
    expectations = [
        {"met": True, "expectation": f"a reaches b ({service})", "connections": [{"reached": True, "from": f"{name} eth0 (a)", "to": to}]}
        for service, name, to in filter(None, [expectation])
    ]
    site = Site({"networks": [network], "document": {"networks": [network]}}, {}, {}, {}, {"reached": {"expectations": expectations}})
    ping = {**LOST, "from": "guest", "to": "the gateway", "address": "198.18.1.1", "nics": [nic], "optional": optional, **diagnosis}
    assert {each.severity for each in pings.failures(site, [ping], {("net0", "198.18.1.1")})} == {"" if is_error else "warning"}


@pytest.mark.parametrize("optional, expected", [(True, []), (False, ["unknown"])])
def test_only_required_pings_need_a_trace(optional, expected):
    observed = {"tests": {"pings": [{"optional": optional, "expectation": {}}]}, "health": {"pings": [LOST]}}
    site = Site({}, {"h0": observed}, {}, {}, {"ping_traces": {"failed": True, "msg": "ovn-trace is not installed"}})
    assert [each.severity for each in data_plane.reachability(site)] == expected


@pytest.mark.parametrize("planned, expected", [([{"optional": True}], []), ([{"optional": True}, {}], ["unknown"])])
def test_only_required_pings_need_the_program(planned, expected):
    observed = {"tests": {"pings": planned}, "health": {"errors": {"pings": "The program ping is not installed."}}}
    assert [each.severity for each in hosts.access(Site({}, {"h0": observed}, {}, {}))] == expected


@pytest.mark.parametrize("family", ["IPv4", "IPv6"])
@pytest.mark.parametrize("other", [{"default_route": False}, {"onward": {"stage": "SENT"}}], ids=["no route", "silent router"])
def test_one_online_gateway_does_not_declare_the_others_online(family, other):
    path = {"uplink": "br0", "gateway": "10.173.0.1", "beyond": "", "ping_source": "10.1.0.0", "tcp_source": "10.1.0.0"}
    results = {"h0": {"onward": {"stage": "ANSWERED"}}, "h1": other}
    options = {"family": family, "must_answer": False, "nat": True, "host_nat": True, "expects_reply": True, "path": path}
    probes = [{"host": host, "network": host, **options} for host in results]
    observed = {host: {"health": {"routers": [{"stage": "ANSWERED", **result}]}} for host, result in results.items()}
    shared = {"probes": probes, "sync": {"diagnostics": {"policy_flows": {}, "mac_bindings": {}}}}
    site = Site(
        {"networks": [{"name": host, "base_name": host} for host in results]}, observed, {}, {host: host for host in results}, shared
    )
    assert [(each.id, each.host) for each in Routers(site).findings()] == [("router-path-unconfirmed", "h1")]
