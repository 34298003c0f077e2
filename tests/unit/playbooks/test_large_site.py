# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The site playbook applies the settings for large sites. The databases are real, and the hosts are simulated."""

from __future__ import annotations

import pytest

from ...support.cloud import Cloud
from ..acl.conftest import Site

pytestmark = pytest.mark.long


def test_the_shared_switch_and_the_recommended_settings(short_path, schema_root, request):
    cloud = Cloud(short_path, schema_root, hosts=3, instances=0, networks=51)
    request.addfinalizer(cloud.stop)
    cloud.register_chassis()
    rows = Site(cloud.northbound).rows

    def site(*arguments):
        run = cloud.play("site.yml", "--tags", "uplinks,networks", *arguments)
        assert run.status == 0, run.text
        print(summary := run.text.partition("Show the summary")[2])
        return summary

    def state():
        options = rows("NB_Global")[0]["options"]
        witnesses = sum(len(each["ha_chassis"]) for each in rows("HA_Chassis_Group") if each["name"].endswith("witness"))
        return (
            len(rows("Logical_Switch")),
            len(rows("HA_Chassis")) - witnesses,
            witnesses,
            options.get("northd_probe_interval"),
            options.get("northd-backoff-interval-ms"),
        )

    assert "Set shared_switch" not in site()
    cloud.variables.update(
        ovn_max_gateways=2,
        ovn_northd_probe_interval=60000,
        ovn_northd_backoff_interval=300,
        ovn_gateway_detection_time=600,
    )
    assert "northd_probe_interval" in site("--check") and state() == (52, 153, 0, None, None)
    assert "move network" not in site() and state() == (52, 102, 51, "60000", "300")
    assert {"bfd-min-rx": "200", "bfd-min-tx": "200", "bfd-mult": "3"}.items() <= rows("NB_Global")[0]["options"].items()
    unchanged = site()
    assert not any(word in unchanged for word in ("northd", "UPLINK", "net0"))
