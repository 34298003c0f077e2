# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""A network keeps the NAT that the recorded release gave it."""

from __future__ import annotations

import pytest

from .conftest import WITH_CONTAINERS, WITH_RESERVES
from .test_database import site  # noqa: F401, pylint: disable=unused-import

pytestmark = [pytest.mark.once, pytest.mark.parametrize("release", WITH_CONTAINERS, indirect=True)]
RECORDED, ADDED = "10.21.0.0/24", "10.23.0.0/24"


def translated(database):
    return {row["logical_ip"] for row in database.rows("NAT") if row["type"] == "snat"} & {RECORDED, ADDED}


def test_only_the_option_changes_the_nat_of_routes(release, site, database, run, tmp_path):  # noqa: F811
    def after(module, **arguments):
        run(module, **arguments)
        assert site.info(owner="ansible")["drift"] == []
        return translated(database)

    (network,) = release.facts["format_4"]["document"]["networks"]
    both, history = {RECORDED, ADDED}, {"backup_dir": str(tmp_path)}
    kept = both if release.name in WITH_RESERVES else set()
    assert translated(database) == kept - {ADDED}
    assert after("network_nic", network="secure", instance="vpn", ipv4_routes=[ADDED]) == kept
    assert after("networks", **release.facts["document"], strict=True) == kept
    assert after("network", **network, ipv4_nat_routes=not kept) == both - kept
    assert after("network", **network) == kept
    assert after("networks", networks=[{**network, "ipv4_nat_routes": not kept}], backup=True, **history) == both - kept
    assert after("networks", rollback="last", **history) == kept
    assert after("networks", networks=[network], state="absent", force=True, backup=True, **history) == set()
    assert after("networks", rollback="last", **history) == kept
    assert after("network", **{**network, "name": "renamed", "renamed_from": "secure"}) == kept
    assert not site.apply(site.info()["document"])["changed"]


def test_a_new_network_on_a_recorded_bridge_translates_routes(release, site, database):  # noqa: F811
    network = {"name": "new", "network": "br1", "ipv4_address": "10.30.0.1/24", "ipv4_nat": True, "ipv6_address": "none"}
    site.apply({"networks": [network]})
    site.apply({"network_nics": [{"network": "new", "instance": "vpn", "ipv4_routes": [ADDED]}]})
    assert ADDED in translated(database)
