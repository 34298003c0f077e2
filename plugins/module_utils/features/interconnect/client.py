# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Table declarations and connection options of the interconnection databases (ovn-ic-nb(5), ovn-ic-sb(5))."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from ...arguments import endpoints
from ...connect import Connection
from ...model import values
from ...model.nb.common import EXTERNAL_IDS
from ...model.table import Option, Table, Tables
from ...ovsdb.endpoint import parse_endpoints
from ...ovsdb.pool import open_session
from ...ovsdb.session import Session

IC_NORTHBOUND, IC_SOUTHBOUND = "OVN_IC_Northbound", "OVN_IC_Southbound"
NAME = Option("name", required=True, check=values.filled)

TRANSIT_SWITCH = Table("Transit_Switch", IC_NORTHBOUND, options=(NAME, Option("other_config", "dict"), EXTERNAL_IDS))
IC_NB_TABLES = Tables(TRANSIT_SWITCH)

# ovn-ic writes these tables. They are declared only to delete the rows that ovn-ic leaves behind.
ZONE = Table("Availability_Zone", IC_SOUTHBOUND, options=(NAME,))
GATEWAY = Table("Gateway", IC_SOUTHBOUND, options=(NAME,))
PORT_BINDING = Table("Port_Binding", IC_SOUTHBOUND, key=("logical_port",), options=(Option("logical_port"),))
ROUTE = Table("Route", IC_SOUTHBOUND, key=("ip_prefix",), options=(Option("ip_prefix"),))
IC_SB_TABLES = Tables(ZONE, GATEWAY, PORT_BINDING, ROUTE)

CONNECTION: dict[str, dict[str, Any]] = {
    "ic_nb_connection": endpoints("OVN_IC_NB_DB", None),
    "ic_sb_connection": endpoints("OVN_IC_SB_DB", None),
    "ic_ca_cert": {"type": "path"},
}
OPTION = {IC_NORTHBOUND: "ic_nb_connection", IC_SOUTHBOUND: "ic_sb_connection"}


def connect(database: str, params: Mapping[str, Any]) -> Session:
    """Return a session with an interconnection database. It connects on first use."""
    option, tls = OPTION[database], Connection.of(params).tls
    tls = replace(tls, ca_cert=params.get("ic_ca_cert") or tls.ca_cert)
    return open_session(database, parse_endpoints(params[option] or [], option), option, tls, params["timeout"])
