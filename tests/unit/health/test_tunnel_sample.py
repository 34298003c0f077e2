# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""On a large site, the status playbook tests a sample of the tunnels and still finds a broken host."""

import pytest

pytest.importorskip("ansible.cli")

from ansible_collections.overlay.ovn.plugins.module_utils.health.tunnels import reported_tunnels

from ...support.status import InspectedSite

pytestmark = pytest.mark.once


def sampled(chassis, networks=5):
    site = InspectedSite(chassis, chassis, networks)
    site.variables["ovn_status_tunnel_peers"] = 4
    return site


def test_the_report_lists_exactly_the_tested_pairs_and_they_grow_linearly():
    for site in (sampled(20), sampled(60)):
        report = site.status()
        assert not report["findings"] and any("tunnel_sample" in line for line in report["not_checked"])
        assert site.frames == {(host, peer) for host, peers in report["tunnel_sample"].items() for peer in peers}
        assert {(host, "h0") for host in site.hosts[1:]} <= site.frames
        assert 4 * len(site.hosts) <= len(site.frames) <= 8 * len(site.hosts)


@pytest.mark.parametrize("variables", [{}, {"ovn_status_tunnel_peers": "0"}, {"ovn_status_tunnel_peers": 11}])
def test_all_pairs(variables):
    site = InspectedSite(12, 12, 2)
    site.variables.update(variables)
    assert not site.status()["tunnel_sample"] and len(site.frames) == 12 * 11


def test_broken_hosts_are_found():
    site = sampled(30, networks=15)
    site.blocked, site.narrow = {"h7"}, {"h23"}
    assert [(each["id"], each["host"]) for each in site.status()["findings"]] == [("tunnel-down", "h7"), ("tunnel-mtu", "h23")]


def test_bfd_failures_outside_the_sample_are_reported():
    tunnels = [{"chassis": name, "error": None, "bfd": state} for name, state in (("a", None), ("b", "up"), ("c", "down"), ("d", None))]
    assert [each["chassis"] for each in reported_tunnels(tunnels, ["a"])] == ["a", "c"]
