# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""What an instance decides for itself is no error, and a healthy report is short."""

from __future__ import annotations

import pytest

from ansible_collections.overlay.ovn.plugins.plugin_utils.contract.step import Context
from ansible_collections.overlay.ovn.plugins.plugin_utils.plan import status
from ansible_collections.overlay.ovn.plugins.plugin_utils.reports.health import hosts, pings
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


@pytest.mark.parametrize("acls, severity", [(["closed"], "warning"), ([], "")])
def test_an_untraced_ping_to_the_gateway(acls, severity):
    network = {"name": "net0", "base_name": "overlay-net0", "active_chassis": "h0", "chassis": [], "security_acls": acls}
    nic = {"network": "net0", "instance": "guest", "lsp": PORT, "chassis": "h0"}
    site = Site({"networks": [network], "document": {"networks": [network]}}, {}, {}, {}, {"ping_traces": {"failed": True}})
    ping = {**LOST, "from": "guest", "to": "the gateway", "address": "198.18.1.1", "nics": [nic], "optional": True}
    assert [each.severity for each in pings.failures(site, [ping], {("net0", "198.18.1.1")})] == [severity]


@pytest.mark.parametrize("planned, expected", [([{"optional": True}], []), ([{"optional": True}, {}], ["unknown"])])
def test_only_required_pings_need_the_program(planned, expected):
    observed = {"tests": {"pings": planned}, "health": {"errors": {"pings": "The program ping is not installed."}}}
    assert [each.severity for each in hosts.access(Site({}, {"h0": observed}, {}, {}))] == expected
