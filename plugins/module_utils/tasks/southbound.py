# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Manage the listeners and TLS files of the southbound database."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from ..arguments import REPLACE, SOUTHBOUND, STATE, merge
from ..connect import Connection
from ..input.table_arguments import own_arguments
from ..model.edits import Merge, Replace
from ..model.marks import OUR_KEYS
from ..model.rows import Ref, Want, row
from ..model.southbound import SB_GLOBAL, SSL, TABLES
from ..model.table import Table
from ..reconcile.engine import reconcile
from ..run import Task


def southbound_arguments(table: Table) -> dict:
    return merge(own_arguments(table), STATE, REPLACE, SOUTHBOUND)


def southbound_work(table: Table) -> Callable[[dict, bool], dict]:
    """Return the task function that creates, updates or deletes one child row of SB_Global."""

    def work(params: dict, check_mode: bool) -> dict:
        key = tuple(params[name] for name in table.key)
        columns = _columns(table, params) if params["state"] == "present" else {}
        root = Ref(SB_GLOBAL)
        want = Want([row(SB_GLOBAL, ()), row(table, key, columns, parent=root, state=params["state"])])
        with Connection.of(params).southbound() as session:
            return reconcile(session, TABLES, lambda _: want, owner=params["owner"], check_mode=check_mode).result()

    return work


def _columns(table: Table, params: dict) -> dict:
    given = {option.target: (option.type, params[option.name]) for option in table.options if params.get(option.name) is not None}
    return {column: _desired_value(kind, value, params["replace"]) for column, (kind, value) in given.items() if column not in table.key}


def _desired_value(kind: str, value: Any, replace: bool) -> object:
    if kind != "dict":
        return value
    return Replace(value, OUR_KEYS) if replace else Merge(value)


SSL_TASK = Task(southbound_arguments(SSL), southbound_work(SSL))
