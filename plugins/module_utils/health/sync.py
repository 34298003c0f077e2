# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The sync_info module: how far ovn-northd and each chassis have applied the northbound configuration."""

from __future__ import annotations

import time
from typing import Any

from ..arguments import CONNECTION, SOUTHBOUND
from ..connect import Connection, read_only
from ..ovsdb import operations as op
from ..ovsdb.database import Database
from .listen_addresses import read_checked_vips, read_listeners
from .rules import read_extra_rules
from .southbound import contested_chassis, read_acl_flows, read_encaps, read_routing
from .stale_monitors import stale_monitors

ARGUMENTS = {
    **CONNECTION,
    "sb_connection": SOUTHBOUND["sb_connection"],
    "chassis": {"type": "list", "elements": "str"},
    "diagnostics": {"type": "bool", "default": False},
    "wait_timeout": {"type": "int", "default": 10},
}


@read_only
def run_sync_info(params: dict[str, Any], connection: Connection) -> dict[str, Any]:
    """Wait for the configuration that is current now, so that later changes on a busy site do not count as lag. Return the counters."""
    deadline = time.monotonic() + params["wait_timeout"]
    with connection.northbound() as northbound, connection.southbound() as southbound:
        north = _global_row(northbound, "NB_Global")
        target = north["nb_cfg"]
        while True:
            root = _global_row(southbound, "SB_Global")
            lagging = [
                each
                for each in _chassis(southbound)
                if each["nb_cfg"] < min(target, root["nb_cfg"]) and (params["chassis"] is None or each["name"] in params["chassis"])
            ]
            if (root["nb_cfg"] >= target and not lagging) or time.monotonic() >= deadline:
                return {
                    "changed": False,
                    "nb_cfg": target,
                    "sb_cfg": root["nb_cfg"],
                    "lagging": lagging,
                    **({"ipsec": True} if north.get("external_ids", {}).get("ovn_ipsec") == "enabled" else {}),
                    **({"diagnostics": _diagnostics(northbound, southbound)} if params["diagnostics"] else {}),
                    "northd_version": root["options"].get("northd_internal_version", "").partition("-")[0],
                }
            time.sleep(0.2)


def _diagnostics(northbound: Database, southbound: Database) -> dict[str, Any]:
    encaps, rules = read_encaps(southbound), read_extra_rules(northbound)
    return {
        "rules": rules,
        "acl_flows": read_acl_flows(southbound, rules),
        **read_routing(southbound),
        **read_listeners(northbound),
        "checked_vips": read_checked_vips(northbound),
        "stale_monitors": stale_monitors(northbound, southbound),
        "contested": contested_chassis(southbound, encaps),
        "tunnel_addresses": {address: name for name, address, _uuid in encaps},
    }


def _global_row(database: Database, table: str) -> dict[str, Any]:
    """Return the only row of a table, or its default values if ovn-northd has not created the row yet."""
    return next(iter(database.read([op.select(table, [], ["nb_cfg", "options", "external_ids"])])[0]), {"nb_cfg": 0, "options": {}})


def _chassis(southbound: Database) -> list[dict[str, Any]]:
    """Return the counter of each registered chassis, except those of other availability zones."""
    chassis, private = southbound.read(
        [op.select("Chassis", [], ["name", "other_config"]), op.select("Chassis_Private", [], ["name", "nb_cfg"])]
    )
    counters = {row["name"]: row["nb_cfg"] for row in private}
    return [
        {"name": name, "nb_cfg": counters.get(name, 0)}
        for name in sorted(row["name"] for row in chassis if row["other_config"].get("is-remote") != "true")
    ]
