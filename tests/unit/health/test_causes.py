# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Consequences are grouped under their cause, and independent problems stay apart."""

from __future__ import annotations

from typing import Any

import pytest

from .conftest import EMPTY, site_status, summary

pytestmark = pytest.mark.once
HOSTS = ["a", "b", "c"]
INFO = {**EMPTY, "chassis": [{"name": name, "hostname": name, "tunnels": [f"geneve 198.18.0.{number}"]} for number, name in enumerate(HOSTS, 1)]}


def tunnels(**bfd: str | None) -> dict[str, Any]:
    rows = [{"chassis": peer, "error": None, "bfd": state} for peer, state in bfd.items()]
    return {"switch": {"tls": False, "foreign_addresses": [], "tunnels": rows}}


def ipsec(check: str, message: str) -> dict[str, Any]:
    return {"features": {"ipsec": {"findings": [{"id": check, "severity": "error", "message": message, "remedy": "Repair it."}]}}}


def test_a_dead_host_explains_only_what_involves_it() -> None:
    observed = {"a": {"health": {**tunnels(b="up", c="down"), "northd": {"state": "stopped"}}}, "c": {"health": {"unreachable": True}},
                "b": {"health": tunnels(a="up", c="down"), **ipsec("ipsec-peer-down", "no connection to 198.18.0.3")}}
    report = site_status(INFO, observed, ["a"], HOSTS)
    assert summary(report["health"]) == ["error host-unreachable c", "error northd-down a"]
    assert [line.split()[1] for line in report["problems"]] == ["host-unreachable:", "ipsec-peer-down:", "tunnel-down:", "northd-down:"]
    assert "error tunnel-down c" in summary(site_status(INFO, observed, ["a"], HOSTS, ignore=["host-unreachable"])["health"])


def test_the_cause_of_a_feature_finding_can_be_on_a_later_host() -> None:
    observed = {"a": ipsec("ipsec-peer-down", "no connection to 198.18.0.2"), "b": ipsec("ipsec-daemon-stopped", "stopped")}
    assert summary(site_status(INFO, observed, [], HOSTS)["health"]) == ["error ipsec-daemon-stopped b"]


def test_without_bfd_the_host_that_receives_nothing_is_named() -> None:
    silent = {"receiving": False, "answers_ping": True, "firewall": [], "ports": ["6081/udp"]}
    observed = {"a": {"health": tunnels(b=None)}, "b": {"health": tunnels(a=None), "frames": {"running": True, "tunnels": {"a": silent}}}}
    report = site_status(INFO, observed, [], HOSTS)["health"]
    assert summary(report) == ["error tunnel-down b"] and "6081/udp" in report["findings"][0]["remedy"]
