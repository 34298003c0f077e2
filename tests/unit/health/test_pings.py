# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""What a lost ping is attributed to."""

from __future__ import annotations

import subprocess

import pytest

from ansible_collections.overlay.ovn.plugins.plugin_utils.reports.status import failed_ping_expectations, status_pings

from .conftest import run, site_status, summary

NICS = [
    {"network": "net1", "instance": f"c{number}", "ipv4_address": f"10.10.1.1{number}", "requested_chassis": f"hv{number % 2}"}
    for number in range(4)
]


@pytest.fixture(name="status")
def _status(fabric):
    """Return a function that reports on a ring of pings, of which those from the given instances are lost."""
    databases = {"nb_connection": [fabric.northbound.endpoint], "sb_connection": [fabric.southbound.endpoint]}
    run(
        "networks",
        nb_connection=databases["nb_connection"],
        network_nics=NICS,
        networks=[{"name": "net1", "ipv4_address": "10.10.1.1/24", "ipv6_address": "none"}],
    )

    def status(*lost, moved=()):
        fabric.attach(NICS)
        info = run("networks_info", **databases)
        for nic in info["nics"]:
            nic["chassis"] = "hv2" if nic["instance"] in moved else nic["chassis"]
        planned = status_pings(info, [{"name": nic["instance"], "host": "h", "nics": [{"network": "net1", "netns": "x"}]} for nic in NICS])[
            "h"
        ]
        pings = [{**each, "answered": each["from"] not in lost, "error": ""} for each in planned]
        host = {
            "tests": {"pings": planned},
            "health": {"pings": pings},
            "sync": run("sync_info", diagnostics=True, **databases),
            "ping_traces": run("reachability", expectations=failed_ping_expectations(pings), details=True, **databases),
        }
        return site_status(info, {"h": host}, ["h"], ["hv0", "hv1", "hv2"], ignore=["chassis-unregistered"])["health"]

    return status


@pytest.mark.each_release
def test_only_a_declared_rule_excuses_a_lost_ping(status, northbound):
    run(
        "acl",
        nb_connection=[northbound.endpoint],
        switch="overlay-net1-ls-int",
        direction="to-lport",
        priority=32000,
        match="ip4.dst == 10.10.1.11",
        action="drop",
    )
    assert summary(status("c0", "c1")) == []
    for command in (
        "pg-add debug overlay-net1-instance-c3-eth0",
        "acl-add debug to-lport 32000 ip4.dst==10.10.1.13 drop",
        "acl-add overlay-net1-ls-int from-lport 32000 tcp allow",
        "ls-add other -- acl-add other to-lport 1 ip drop",
    ):
        subprocess.run(["ovn-nbctl", f"--db={northbound.endpoint}", *command.split()], check=True)
    report = status("c0", "c1", "c2", "c3")
    assert summary(report) == ["error unmanaged-drop", "warning unmanaged-rule"] and "10.10.1.13" in report["findings"][0]["message"]


@pytest.mark.once
def test_failures_are_grouped_by_what_they_share(status):
    assert summary(status("c0")) == ["warning ping-failed"]
    assert summary(status("c0", "c1")) == ["error ping-failed"]
    assert summary(status("c0", "c2", moved=["c1", "c2"])) == ["error host-traffic hv2"]
    assert summary(status("c0", "c1", "c2", moved=["c1", "c2"])) == ["error host-traffic hv2"]
