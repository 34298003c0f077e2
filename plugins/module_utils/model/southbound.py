# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The southbound tables that a task may change: ovn-sb(5)."""

from __future__ import annotations

from . import values
from .nb.server import LISTENER, TLS_FILES
from .table import Option, Parent, Table, Tables

DATABASE = "OVN_Southbound"

CHASSIS = Table(
    "Chassis",
    DATABASE,
    volatile=frozenset({"nb_cfg"}),
    options=(Option("name", required=True, check=values.filled),),
)

CHASSIS_PRIVATE = Table(
    "Chassis_Private",
    DATABASE,
    volatile=frozenset({"nb_cfg", "nb_cfg_timestamp"}),
    options=(Option("name", required=True, check=values.filled),),
)

SB_GLOBAL = Table("SB_Global", DATABASE, key=(), volatile=frozenset({"nb_cfg"}), options=())

# By a role, OVN's RBAC says what a client may change (ovn-sb(5), RBAC_Role). ovn-northd makes this one, and no other.
ROLES = ("", "ovn-controller")

CONNECTION = Table(
    "Connection",
    DATABASE,
    key=("target",),
    parents=(Parent("SB_Global", "connections"),),
    volatile=frozenset({"is_connected", "status"}),
    options=(*LISTENER, Option("role", choices=ROLES), Option("read_only", "bool")),
)

SSL = Table(
    "SSL",
    DATABASE,
    key=(),
    parents=(Parent("SB_Global", "ssl"),),
    options=TLS_FILES,
)

TABLES = Tables(CHASSIS, CHASSIS_PRIVATE, SB_GLOBAL, CONNECTION, SSL)
