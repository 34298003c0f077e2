# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Warnings and verdicts agree with what the running release of OVN does."""

from __future__ import annotations

import subprocess

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.prerequisites.releases import is_older

from ...support.frames import SYN
from ...support.tenants import network, nic, syn
from .conftest import Site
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


def nbctl(northbound, command):
    subprocess.check_call(["ovn-nbctl", f"--db={northbound.endpoint}", *command.split()])
