# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Warnings and verdicts agree with what the running release of OVN does."""

from __future__ import annotations

import subprocess

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.ovsdb import operations as op
from ansible_collections.overlay.ovn.plugins.module_utils.prerequisites.releases import is_older

from ...support.frames import SYN
from ...support.recompute import settle
from ...support.tenants import network, nic, syn
from .conftest import SITE, UPLINK, Site
from .test_paths import forbid

pytestmark = pytest.mark.each_release
CVE = "CVE-2025-0650"


def warns(result, text):
    return any(text in each for each in result.get("warnings", ()))


def test_udp_from_port_53_bypasses_only_low_level_rules(northbound, fabric):
    site, client, server = Site(northbound, fabric.southbound), nic("a1", 10), nic("a1", 12)
    expectation = forbid("a1h10", "a1h12", 5000, protocol="udp")
    for number, options in enumerate(({}, {"dns_mode": "none"}), 1):
        site.networks(networks=[network("a1", **options)], network_nics=[client, server])
        nbctl(northbound, "--may-exist acl-add overlay-a1-ls-int to-lport 900 udp drop")
        fabric.attach([client, server])
        fabric.send("a1h10", syn(client, server, 4, 5000)._replace(protocol="udp", source_port=53, sequence=number))
        control = fabric.connect("a1h10", syn(client, server, 4, 5000))
        assert fabric.wait(lambda control=control: fabric.seen(control, SYN))
        leaks = bool(fabric.seen(number, SYN))
        assert leaks == (is_older(northbound.session().schema, "24.03") and not options)
        assert (CVE in site.expect(expectation).get("msg", "")) == leaks
        lenient = site.expect(expectation, fail_on_advisory=False)
        assert (lenient.get("failed"), warns(lenient, CVE), lenient["expectations"][0]["met"]) == (None, leaks, not leaks)
    assert site.expect(forbid("a1h10", "a1h12", 5000), fail_on_advisory=False)["failed"]


def test_a_second_host_that_does_not_watch_the_gateways(site):
    def sbctl(command):
        return subprocess.check_output(["ovn-sbctl", f"--db={site.southbound.endpoint}", *command.split()], text=True).strip()

    sbctl(" -- ".join(f"chassis-add hv{number} geneve 198.18.0.{number + 1}" for number in range(4)))
    result = site.networks(
        networks=[{**SITE["networks"][2], "chassis": ["hv0", "hv1"]}],
        network_nics=[{"network": "apart", "instance": "vm", "requested_chassis": "hv2,hv3"}],
        wait="sb",
        strict=True,
    )
    first, second = sbctl("get Chassis hv2 _uuid -- get Chassis hv3 _uuid").split()
    sbctl(f"set Port_Binding overlay-apart-instance-vm-eth0 chassis={first} additional_chassis={second}")
    settle(site.northbound)
    (groups,) = site.southbound.session().read([op.select("HA_Chassis_Group", [], ["ref_chassis"])])
    watching = {each for group in groups for each in group["ref_chassis"]}
    assert first in watching
    assert warns(result, "gateway failover") == (second not in watching)


STANDBY_ARP = "can attract and drop"
GATEWAYS = {"chassis": ["hv0", "hv1"]}
FORWARD = {"network": "a1", "listen_address": "203.0.113.5", "target_address": "10.0.1.10"}
QUIET = {"name": "a1", "network": "UPLINK", "ipv4_address": "10.0.1.1/24", "ipv4_nat": True, "ipv6_address": "none", **GATEWAYS}
SHARED = {**UPLINK, "shared_switch": True}


def two_networks(second_gateway):
    """Return two networks with one gateway each."""
    return [{**QUIET, "chassis": ["hv0"]}, {**QUIET, "name": "a2", "ipv4_address": "10.0.2.1/24", "chassis": [second_gateway]}]


def with_release(northbound, version):
    """Return a site without ovn-northd, whose database names a release."""
    nbctl(northbound, "init")
    nbctl(northbound, f"set NB_Global . options:northd_internal_version={version}-20.41.0-78.8")
    return lambda check=False, **task: Site(northbound, northbound).networks(
        check, **{"uplinks": [UPLINK], "networks": [QUIET], "sb_connection": None, "strict": True, **task}
    )


def nbctl(northbound, command):
    subprocess.check_call(["ovn-nbctl", f"--db={northbound.endpoint}", *command.split()])


@pytest.mark.once
def test_the_releases_whose_standby_gateways_send_arp_requests(northbound):
    affected = ["24.03.6", "24.03.7", "24.09.3", "25.03.0", "25.03.2", "25.09.0", "25.09.2"]
    others = ["23.03.1", "24.03.5", "24.03.8", "24.09.2", "25.03.3", "25.09.3", "26.03.0"]
    warned = [each for each in affected + others if warns(with_release(northbound, each)(network_forwards=[FORWARD]), STANDBY_ARP)]
    assert warned == affected


@pytest.mark.once
@pytest.mark.parametrize(
    ("task", "is_exposed"),
    [
        ({}, False),
        ({"network_forwards": [FORWARD]}, True),
        ({"network_forwards": [{**FORWARD, "listen_address": "0.0.0.0"}]}, True),
        ({"network_forwards": [{**FORWARD, "listen_address": "10.0.1.200"}]}, False),
        ({"network_forwards": [{**FORWARD, "state": "absent"}]}, False),
        ({"network_load_balancers": [{"network": "a1", "listen_address": "203.0.113.6"}]}, True),
        ({"network_nics": [{"network": "a1", "instance": "c1", "ipv4_routes_external": ["203.0.113.8/30"]}]}, True),
        ({"networks": [{**QUIET, "ipv4_address": "203.0.113.129/25", "ipv4_nat": False}]}, True),
        ({"networks": [{**QUIET, "chassis": ["hv0"]}], "network_forwards": [FORWARD]}, False),
        ({"networks": [{**QUIET, "chassis": ["hv0"], "chassis_standby": ["hv1"]}], "network_forwards": [FORWARD]}, False),
        ({"networks": two_networks("hv1"), "network_forwards": [FORWARD]}, False),
        ({"uplinks": [SHARED], "networks": two_networks("hv1"), "network_forwards": [FORWARD]}, True),
        ({"uplinks": [SHARED], "networks": two_networks("hv0"), "network_forwards": [FORWARD]}, False),
        (
            {
                "uplinks": [{**UPLINK, "type": "bridge", "ipv4_gateway": None, "ipv4_address": "198.18.1.1/24"}],
                "network_forwards": [FORWARD],
            },
            False,
        ),
    ],
)
def test_a_standby_gateway_affects_only_inbound_traffic_on_a_shared_link(northbound, task, is_exposed):
    apply = with_release(northbound, "25.03.0")
    assert [warns(apply(check, **task), STANDBY_ARP) for check in (True, False, False)] == [is_exposed] * 3


@pytest.mark.once
def test_the_command_in_the_warning_about_standby_gateways_ends_it(northbound):
    apply = with_release(northbound, "25.03.0")
    (warning,) = [each for each in apply(network_forwards=[FORWARD])["warnings"] if STANDBY_ARP in each]
    nbctl(northbound, warning.partition("ovn-nbctl ")[2])
    result = apply(network_forwards=[FORWARD])
    assert not result["changed"] and not warns(result, STANDBY_ARP)


def test_new_health_checks_interrupt_a_load_balancer(site):
    def apply(address, healthcheck):
        balancer = {
            "network": "a1",
            "listen_address": address,
            "healthcheck": healthcheck,
            "backends": [{"name": "b", "target_address": server["ipv4_address"]}],
            "ports": [{"protocol": "tcp", "listen_port": "80", "target_backend": ["b"]}],
        }
        return warns(site.networks(network_load_balancers=[balancer], strict=True, wait="sb"), f"interrupts {address}:80")

    server = nic("a1", 10)
    site.networks(networks=[network("a1")], network_nics=[server])
    assert not apply("10.0.1.201", False)
    warned = apply("10.0.1.201", True)
    (monitors,) = site.southbound.session().read([op.select("Service_Monitor", [], ["status"])])
    assert warned == (monitors[0]["status"] == "offline") == (not is_older(site.northbound.session().schema, "26.09"))
    assert not apply("10.0.1.201", True) and not apply("10.0.1.202", True)
