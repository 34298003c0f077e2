# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The settings and warnings for large sites."""

from __future__ import annotations

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.errors import InvalidInput
from ansible_collections.overlay.ovn.plugins.module_utils.network.gateway.limit import GatewayLimit
from ansible_collections.overlay.ovn.plugins.plugin_utils.summary import journal

from ....support.cloud import UPLINK
from ....support.planning import SurveyedSite
from ...health.conftest import run

HOSTS = [f"h{number}" for number in range(8)]
TUNED = {"ovn_northd_probe_interval": 60000, "ovn_chassis_settings": {"remote_probe_interval": 60000}}
SHARED = {**UPLINK, "shared_switch": True}
STATIC = {**SHARED, "ipv4_gateway_hwaddr": "02:00:00:00:00:01", "ipv6_gateway_hwaddr": "02:00:00:00:00:01"}


@pytest.mark.parametrize(
    ("gateways", "networks", "variables", "expected"),
    [
        (3, 50, {}, []),
        (3, 51, {}, []),
        (3, 101, TUNED, ["ipv4_gateway_hwaddr"]),
        (3, 51, {"ovn_uplinks": [SHARED]}, []),
        (3, 51, {"ovn_uplinks": [{**UPLINK, "shared_switch": "false"}]}, ["shared_switch"]),
        (3, 101, {"ovn_uplinks": [SHARED]}, ["ipv4_gateway_hwaddr", "ovn_northd_probe_interval"]),
        (3, 101, {"ovn_uplinks": [STATIC], **TUNED}, []),
        (11, 1, {}, ["ovn_max_gateways"]),
        (11, 60, {"ovn_max_gateways": 3}, []),
    ],
)
def test_site_warns(monkeypatch, gateways, networks, variables, expected):
    site, warnings = SurveyedSite(chassis=gateways, count=networks), []
    monkeypatch.setattr(journal, "warn", warnings.append)
    site.add_group("ovn_gateways", site.hosts)
    site.variables.update(variables)
    site.plan()
    assert len(warnings) == len(expected) and all(option in text for option, text in zip(expected, warnings)), warnings


@pytest.mark.parametrize(
    ("name", "value"),
    [
        ("ovn_max_gateways", 0),
        ("ovn_gateway_witness", "maybe"),
        ("ovn_northd_probe_interval", 60),
        ("ovn_northd_backoff_interval", "300ms"),
    ],
)
def test_invalid_values(name, value):
    site = SurveyedSite()
    site.variables[name] = value
    with pytest.raises(InvalidInput) as caught:
        site.plan()
    assert [each.path for each in caught.value.faults] == [name]


@pytest.mark.parametrize("value", [3, "1s", 60001])
def test_invalid_detection_times(value):
    test_invalid_values("ovn_gateway_detection_time", value)


def membership(active, *members, evacuated=()):
    chassis = [{"name": name, "priority": 100 - index} for index, name in enumerate(members)]
    return {
        "gateways": [{"network": "a", "group": "overlay-a", "active_chassis": active, "chassis": chassis}],
        "chassis": [{"name": name, "evacuated": True, "left": ["overlay-a"]} for name in evacuated],
    }


@pytest.mark.parametrize(
    ("state", "available", "options", "expected"),
    [
        pytest.param(membership("h3", "h1", "h2", "h3"), HOSTS, {}, (["h1", "h3"], ["h2"]), id="during a failover"),
        pytest.param(membership("h1", "h1", "h2"), ["h5"], {}, ([], None), id="--limit"),
        pytest.param(membership("h1", "h1", evacuated=["h2"]), ["h1", "h5"], {}, (["h1"], None), id="evacuated"),
        pytest.param(membership("old1", "old1", "old2"), ["h4", "h5"], {}, (["h4", "h5"], None), id="replaced hosts"),
        pytest.param(membership("h1", "h1", "h2"), HOSTS, {"chassis_order": ["h7"]}, (["h1", "h7"], ["h2"]), id="chassis_order"),
    ],
)
def test_selection(state, available, options, expected):
    result = GatewayLimit(2, {"UPLINK": HOSTS}, state).apply({"name": "a", "network": "UPLINK", "chassis": available, **options}, ())
    assert (result["chassis"], result.get("chassis_absent")) == expected


def test_the_limit_moves_no_gateway(northbound):
    connection = {"nb_connection": [northbound.endpoint]}

    def apply(limit):
        groups = [{"network": each["name"], "chassis": each["chassis"]} for each in run("networks_info", **connection)["networks"]]
        selection = GatewayLimit(limit, {UPLINK["name"]: HOSTS}, {"gateways": groups})
        networks = [selection.apply({"name": f"n{number}", "network": UPLINK["name"], "chassis": HOSTS}, ()) for number in range(6)]
        run("networks", uplinks=[UPLINK], networks=networks, **connection)
        return [sorted(each["chassis"], key=lambda member: -member["priority"]) for each in run("networks_info", **connection)["networks"]]

    assert apply(3) == [each[:3] for each in apply(8)] == apply(3) == apply(3)
