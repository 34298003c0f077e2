# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Compare the schema version of a running database with that of the installed packages."""

from __future__ import annotations

import json
import re
from collections.abc import Iterator

from ..ovsdb import operations as op
from ..ovsdb.transport import TIMEOUTS, RpcError
from .places import Places


def served_version(place: Places) -> str:
    """Return the server's schema version, or an empty string if it is not running or has not joined its cluster."""
    try:
        return (place.call("get_schema") or {}).get("version", "")
    except RpcError:
        return ""


def installed_version(place: Places) -> str:
    """Return the packaged schema version, or an empty string if the packages are not installed."""
    return json.loads(place.schema.read_text(encoding="utf-8"))["version"] if place.schema.exists() else ""


def northd_schema_version(northbound: Places, southbound: Places) -> str:
    """Return the southbound schema version of an ovn-northd that has not been able to write to that database, or an empty string.

    Some releases work with older schemas. Each records its version in both databases, in the transactions that carry its other changes.
    """
    wanted, written = _recorded_version(northbound, "NB_Global"), _recorded_version(southbound, "SB_Global")
    return wanted if written and written != wanted else ""


def _recorded_version(place: Places, table: str) -> str:
    """Return the southbound schema version of the last ovn-northd that wrote to a database, or an empty string."""
    try:
        replies = place.call("transact", op.select(table, [], ["options"]))
    except (RpcError, *TIMEOUTS):
        return ""
    options = {key: value for reply in replies or () for row in reply.get("rows", ()) for key, value in row["options"][1]}
    # RPM builds append their release to the package version, as in 26.03.4-57.el9fdp-21.8.0-82.14.
    found = re.search(r"-(\d+\.\d+\.\d+)-[\d.]+$", options.get("northd_internal_version", ""))
    return found[1] if found else ""


def version_findings(served: str, installed: str) -> Iterator[str]:
    """Yield a finding if the versions differ. Upgrading packages does not convert a clustered database."""
    if not served or not installed or served == installed:
        return
    if _numbers(installed) > _numbers(served):
        remedy = "The overlay.ovn.upgrade playbook converts the database"
    else:
        remedy = "Upgrade the packages on this host to the version of the other central hosts"
    yield (
        f"the cluster has the schema {served}, but the packages on this host have {installed}: while ovn-northd is active on this host, "
        f"changes may not reach the chassis. {remedy}"
    )


def _numbers(version: str) -> list[int]:
    return [int(part) for part in version.split(".")]
