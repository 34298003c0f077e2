# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Changes during an unfinished upgrade, with real databases. A chassis without an ovn-controller behaves like a pinned one."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.errors import InvalidInput
from ansible_collections.overlay.ovn.plugins.module_utils.ovsdb import operations as op
from ansible_collections.overlay.ovn.plugins.module_utils.prerequisites import pinning
from ansible_collections.overlay.ovn.plugins.module_utils.tasks.networks import ARGUMENTS, run_networks

from ...support.cloud import ACL, Cloud
from ...support.servers import Server

pytestmark = pytest.mark.once


def commit(server: Server, *operations: dict[str, Any]) -> list[Any]:
    with server.session() as session:
        return session.commit(operations)


@pytest.fixture
def cloud(short_path: Path, schema_root: Path) -> Iterator[Cloud]:
    created = Cloud(short_path, schema_root, hosts=2, instances=1, networks=1)
    commit(
        created.northd.southbound,
        *(
            {"op": "insert", "table": "Chassis_Private", "row": {"name": name, "nb_cfg": count}}
            for name, count in (("h0", 0), ("h1", 99), ("unlisted", 0))
        ),
    )
    yield created
    created.stop()


def pin(cloud: Cloud, *chassis: str) -> None:
    assert commit(
        cloud.northbound,
        {"op": "wait", "table": "NB_Global", "where": [], "columns": [], "until": "!=", "rows": []},
        op.mutate("NB_Global", [], [["external_ids", "insert", ["map", [[pinning.KEY, "\n".join(chassis)]]]]]),
    )[1] == {"count": 1}


def apply(cloud: Cloud, check_mode: bool = False, **options: Any) -> dict[str, Any]:
    return run_networks(
        {
            **{name: option.get("default") for name, option in ARGUMENTS.items()},
            "network_acls": [ACL],
            "wait": "none",
            "wait_timeout": 0.1,
            "nb_connection": [cloud.northbound.endpoint],
            "sb_connection": [cloud.northd.southbound.endpoint],
            **options,
        },
        check_mode,
    )


def test_change_is_rejected_but_a_teardown_is_not(cloud: Cloud) -> None:
    apply(cloud)
    pin(cloud, "h0", "h1")
    for check_mode in (False, True):
        with pytest.raises(InvalidInput, match=r": h0\. .*overlay.ovn.upgrade"):
            apply(cloud, check_mode, network_acls=[{**ACL, "ingress": []}])
    unchanged = apply(cloud)
    assert not unchanged["changed"] and "h0" in unchanged["warnings"][0]
    assert apply(cloud, state="absent")["changed"]


def test_working_and_decommissioned_chassis_block_nothing(cloud: Cloud) -> None:
    pin(cloud, "h1", "decommissioned")
    result = apply(cloud)
    assert result["changed"] and not result.get("warnings")


def test_site_fails_before_it_changes_a_host(cloud: Cloud) -> None:
    pin(cloud, "h0")
    commit(cloud.northbound, pinning.INCREMENT)
    run = cloud.play("site.yml", "-e", "ovn_wait_timeout=1")
    assert run.status == 2 and "overlay.ovn.upgrade" in run.text and not run.on("chassis"), run.text


@pytest.mark.long
def test_instances_detaches_a_nic_only_after_the_chassis_has_caught_up(cloud: Cloud) -> None:
    assert cloud.play("site.yml", "--tags", "networks").status == 0
    pin(cloud, "h0")
    commit(cloud.northbound, pinning.INCREMENT)
    cloud.variables |= {"ovn_only": "c0", "ovn_wait_timeout": 1}
    cloud.variables["ovn_instances"][0]["state"] = "absent"
    run = cloud.play("instances.yml")
    assert run.status == 2 and "overlay.ovn.upgrade" in run.text and not run.on("nics"), run.text
    commit(cloud.northd.southbound, op.mutate("Chassis_Private", [], [["nb_cfg", "+=", 99]]))
    run = cloud.play("instances.yml")
    assert run.status == 0 and "h0" in run.on("nics"), run.text
