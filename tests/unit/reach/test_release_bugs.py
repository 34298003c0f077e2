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
from .conftest import SITE, Site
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


def nbctl(northbound, command):
    subprocess.check_call(["ovn-nbctl", f"--db={northbound.endpoint}", *command.split()])
