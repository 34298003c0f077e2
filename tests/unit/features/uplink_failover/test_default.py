# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Where uplink failover is on without the variable, and that a healthy site does not notice it."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.features.uplink_failover import task
from ansible_collections.overlay.ovn.plugins.module_utils.services import installer
from ansible_collections.overlay.ovn.plugins.plugin_utils.contract.step import Context
from ansible_collections.overlay.ovn.plugins.plugin_utils.features.uplink_failover import UplinkFailover
from ansible_collections.overlay.ovn.plugins.plugin_utils.inventory.distributions import PACKAGES
from ansible_collections.overlay.ovn.plugins.plugin_utils.plan.features import FeaturePlanner

from ....support.cloud import UPLINK
from ....support.planning import Inventory, ManagedSite
from ...cluster.conftest import params

pytestmark = pytest.mark.once
NAME, SWITCH = "uplink_failover", "ovn_uplink_failover"
EXTERNAL = {"ovn_manage_services": False}


def inventory(chassis: int = 3, gateways: int = 2, own: dict[str, Any] | None = None, **variables: Any) -> Inventory:
    """Return a site whose central host is h0, and whose gateways are the last hosts."""
    site = Inventory({f"h{number}": (own or {}).get(f"h{number}", {}) for number in range(chassis)}, **variables)
    site.add_group("ovn_gateways", site.hosts[-gateways:])
    return site


@pytest.mark.parametrize(
    ("layout", "expected"),
    [
        ({}, "h0 h1 h2"),
        ({"chassis": 4}, "h0 h2 h3"),
        ({"chassis": 2}, ""),
        ({"gateways": 1}, ""),
        ({"chassis": 2, SWITCH: True}, "h0 h1"),
        ({SWITCH: False}, ""),
        ({"ovn_central_group": "external"}, ""),
        ({"own": {"h0": EXTERNAL}}, ""),
        ({"own": {"h0": {SWITCH: False}}}, ""),
        ({"own": {"h1": EXTERNAL}}, "h0 h2"),
        ({"own": {"h1": EXTERNAL, "h2": {SWITCH: False}}}, ""),
        ({"own": {"h1": {SWITCH: True}}}, "h0 h1 h2"),
        ({**EXTERNAL, SWITCH: True}, "h0 h1 h2"),
    ],
)
def test_hosts(layout: dict[str, Any], expected: str) -> None:
    site = inventory(**layout)
    assert UplinkFailover(site.site()).hosts(site.hosts) == expected.split()
    for host in expected.split():
        UplinkFailover(site.site(host)).validate_offline()


def test_an_unchanged_site_has_no_additional_work() -> None:
    site = ManagedSite(chassis=3)
    with_default = site.plan()
    site.differing = {"h1": NAME}
    assert [(step.role, step.hosts) for step in site.plan().plays["late_features"].steps] == [(NAME, ["h1"])]
    assert list(with_default.plays) == ["summary"]


def test_a_site_that_shrinks_loses_the_services_without_a_warning() -> None:
    work = FeaturePlanner(inventory(chassis=2).site(), ["all"], {NAME: []}, {"h0": [NAME], "h1": [NAME]}).plan()
    assert (work.late[0].entry, work.late[0].hosts, work.warnings) == ("absent", ["h0", "h1"], [])


def test_the_role_runs_on_a_host_that_still_gets_its_libraries() -> None:
    site = inventory()
    assert UplinkFailover(site.site("h1")).checks()
    site.play["ansible_facts"] = {PACKAGES: ["ovn-host"]}
    assert UplinkFailover(site.site("h1")).checks() is None


def test_a_gateway_learns_the_routers_of_its_uplinks() -> None:
    uplinks = [{**UPLINK, "ipv6_gateway": "fd42:18:1::1/64"}, {"name": "ovnbr0", "type": "bridge", "managed": True}]
    uplinks.append({"name": "HOSTNAT", "type": "bridge", "parent": "br-nat", "ipv4_address": "198.18.4.1/24"})
    routers = UplinkFailover(inventory(ovn_uplinks=uplinks).site("h1")).arguments["upstream_routers"]
    assert routers == {"UPLINK": ["198.18.1.1", "fd42:18:1::1"], "HOSTNAT": ["198.18.4.1"]}


@pytest.fixture
def bare_host(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    for name in ("UNITS", "PROGRAMS"):
        monkeypatch.setattr(installer, name, tmp_path)
    return tmp_path


def findings(**variables: Any) -> list[str]:
    """Return what the status playbook reports for the central host."""
    site = inventory(**variables).site()
    context = Context(site, lambda _module, arguments: task.run_uplink_failover(params(task.ARGUMENTS, arguments), True))
    return [each["id"] for each in UplinkFailover(site).health(context)["findings"]]


def test_status_requires_only_requested_or_installed_services(bare_host: Path) -> None:
    assert not findings() and findings(**{SWITCH: True}) == ["failover-service"]
    (bare_host / "uplink-failover.pyz").touch()
    assert findings() == ["failover-service"]


def test_the_default_skips_a_host_without_the_libraries(bare_host: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    arguments = params(task.ARGUMENTS, {"central": True, "optional": True})
    assert task.run_uplink_failover(arguments, True)["changed"]
    monkeypatch.setattr(task, "LIBRARY_PROBE", task.LIBRARY_PROBE.replace("ovsdbapp", "missing_library"))
    result = task.run_uplink_failover(arguments, False)
    assert not (result["changed"] or result["warnings"] or list(bare_host.iterdir()))
