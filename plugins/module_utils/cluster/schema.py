# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The release of OVN that a database is made for, and the one that its host has."""

from __future__ import annotations

import json
from collections.abc import Iterator

from ..ovsdb.transport import RpcError
from .places import Places


def served_version(place: Places) -> str:
    """The version of the schema that the server has. Empty where none runs, or it has not joined its cluster yet."""
    try:
        return (place.call("get_schema") or {}).get("version", "")
    except RpcError:
        return ""


def installed_version(place: Places) -> str:
    """The version of the schema that the packages have. Empty where they are not installed."""
    return json.loads(place.schema.read_text(encoding="utf-8"))["version"] if place.schema.exists() else ""


def version_findings(place: Places, served: str, installed: str) -> Iterator[str]:
    """A cluster keeps its schema until somebody converts it, whatever packages its hosts get."""
    if not served or not installed or served == installed:
        return
    if _numbers(installed) > _numbers(served):
        remedy = ("Install the same packages on all central hosts, then let the cluster have their schema, on one of them "
                  f"(ovsdb-client convert unix:{place.socket} {place.schema})")
    else:
        remedy = "Install the packages here that the other central hosts have"
    yield (f"the cluster has the schema {served}, and the packages of this host have {installed}: while its ovn-northd is the active one, "
           f"changes may not reach the chassis. {remedy}")


def _numbers(version: str) -> list[int]:
    return [int(part) for part in version.split(".")]
