# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The transit_switch task."""

from __future__ import annotations

from typing import Any

from ...arguments import OWNER, REPLACE, REPORT, STATE, TIMEOUT, TLS, endpoints, merge
from ...errors import Fault, InvalidInput
from ...input.table_arguments import own_arguments
from ...model.builder import entry_want
from ...model.marks import INTERCONNECT_MARK
from ...model.rows import Want
from ...ovsdb import operations as op
from ...ovsdb.session import Session
from ...reconcile.engine import reconcile
from .client import IC_NB_TABLES, IC_NORTHBOUND, TRANSIT_SWITCH, connect

ARGUMENTS = merge(
    own_arguments(TRANSIT_SWITCH),
    {"ic_nb_connection": endpoints("OVN_IC_NB_DB", "unix:/var/run/ovn/ovn_ic_nb_db.sock")},
    STATE,
    REPLACE,
    TLS,
    TIMEOUT,
    OWNER,
    REPORT,
)
MANAGERS = {"incus-managed": "Incus", INTERCONNECT_MARK: "the overlay.ovn.interconnect module"}


def run_transit_switch(params: dict[str, Any], check_mode: bool) -> dict[str, Any]:
    """Create, update or delete a transit switch, and return the module result."""
    want = entry_want(TRANSIT_SWITCH, params)

    def program(session: Session) -> Want:
        (rows,) = session.read([op.select(TRANSIT_SWITCH.name, [["name", "==", params["name"]]], ["external_ids"])])
        for key, manager in MANAGERS.items():
            if rows and key in rows[0]["external_ids"]:
                raise InvalidInput(
                    [
                        Fault(
                            "name",
                            (
                                f"the transit switch {params['name']} belongs to a peering that {manager} manages. Change or delete that peering instead."
                            ),
                        )
                    ]
                )
        return want

    with connect(IC_NORTHBOUND, params) as session:
        return reconcile(session, IC_NB_TABLES, program, owner=params["owner"], check_mode=check_mode).result()
