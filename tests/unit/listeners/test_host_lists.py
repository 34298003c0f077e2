# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""A health check that stays on for other backends would exclude an instance on all but the first of its hosts."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.errors import InvalidInput

from ...support.servers import Server
from .conftest import NICS, SITE, Tasks, compiled, faults

PLAIN, LISTED = ([{**nic, "requested_chassis": chassis} for nic in NICS[:2]] for chassis in ("hv0", "hv0,hv1"))
MIXED = [PLAIN[0], LISTED[1]]
BACKENDS = {
    "healthcheck": True,
    "backends": [{"name": nic["instance"], "target_address": nic["ipv4_address"]} for nic in PLAIN],
    "ports": [{"protocol": "tcp", "listen_port": "80", "target_backend": ["www1", "www2"]}],
}


def pool(*instances: str, **options: Any) -> dict[str, Any]:
    return {
        "pools": [{"name": "web", "target_port": 80, "instances": [{"name": each} for each in instances or ("www1", "www2")], **options}],
        "ports": [{"protocol": "tcp", "listen_port": "80", "target_pool": "web"}],
    }


def site(nics: list[dict[str, Any]], balancer: dict[str, Any]) -> dict[str, Any]:
    return {**SITE, "network_nics": nics, "network_load_balancers": [{"network": "net1", "listen_address": "198.18.3.20", **balancer}]}


@pytest.mark.parametrize(("balancer", "option", "place"), [(pool(), "pools", "in the pool"), (BACKENDS, "healthcheck", "on the load")])
def test_a_new_mixed_health_check_is_rejected(balancer: dict[str, Any], option: str, place: str) -> None:
    ((path, message),) = faults(site(MIXED, balancer)).items()
    assert path == f"network_load_balancers[0].{option}" and place in message


@pytest.mark.parametrize(
    ("nics", "balancer", "is_checked"),
    [(MIXED, pool(healthcheck=False), False), (LISTED, pool(), False), ([PLAIN[0], {**PLAIN[1], "migrate_to": "hv1"}], pool(), True)],
)
def test_other_pools_are_accepted(nics: list[dict[str, Any]], balancer: dict[str, Any], is_checked: bool) -> None:
    assert any(row.ref.table.name == "Load_Balancer_Health_Check" for row in compiled(site(nics, balancer)).want.rows) == is_checked


def test_only_the_change_that_mixes_a_pool_is_rejected(northbound: Server, tmp_path: Path) -> None:
    tasks = Tasks(northbound)

    def rejected(document: dict[str, Any]) -> list[str]:
        with pytest.raises(InvalidInput) as caught:
            tasks.networks(document)
        return [fault.path for fault in caught.value.faults]

    tasks.networks(site(PLAIN, pool()))
    assert rejected({"network_nics": MIXED[1:]}) == ["network_nics[0].requested_chassis"]
    tasks.networks(site(MIXED, pool("www2")))
    assert rejected(site(MIXED, pool())) == ["network_load_balancers[0].pools"]

    # A list can shrink to one host when another is decommissioned.
    tasks.networks(site(LISTED, pool()))
    for is_first in (True, False):
        result = tasks.networks(site(MIXED, pool()))
        assert result["changed"] == is_first and sum("www2" in each for each in result["warnings"]) == 1

    tasks.networks(site(MIXED, pool(healthcheck=False)), backup=True, backup_dir=str(tmp_path / "undo"))
    assert tasks.networks({}, rollback="last", backup_dir=str(tmp_path / "undo"))["changed"]

    replaced = [{**PLAIN[0], "state": "absent"}, {"network": "net1", "instance": "www3"}, LISTED[1]]
    assert tasks.networks(site(replaced, pool("www2", "www3")))["changed"]
