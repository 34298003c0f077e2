# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Compare the schema version of a running database with that of the installed packages."""

from __future__ import annotations

import json
from collections.abc import Iterator

from ..ovsdb.transport import RpcError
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


def version_findings(place: Places, served: str, installed: str) -> Iterator[str]:
    """Yield a finding if the versions differ. Upgrading packages does not convert a clustered database."""
    if not served or not installed or served == installed:
        return
    if _numbers(installed) > _numbers(served):
        remedy = (
            "Install the same packages on all central hosts, then convert the database on one of them (ovsdb-client convert "
            f"unix:{place.socket} {place.schema})"
        )
    else:
        remedy = "Upgrade the packages on this host to the version of the other central hosts"
    yield (
        f"the cluster has the schema {served}, but the packages on this host have {installed}: while ovn-northd is active on this host, "
        f"changes may not reach the chassis. {remedy}"
    )


def _numbers(version: str) -> list[int]:
    return [int(part) for part in version.split(".")]
