# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The bgp_info module: read the prefixes to announce from the northbound database."""

from __future__ import annotations

from typing import Any

from ..arguments import CONNECTION, merge
from ..connect import Connection, read_only
from ..errors import Refused
from ..network.document.announcements import announcements
from ..network.document.compiler import DocumentChange
from ..network.document.damage import damage
from ..run import uncollected
from .document.recollection import compiled

ARGUMENTS = merge(CONNECTION)


@uncollected
@read_only
def run_bgp_info(_params: dict[str, Any], connection: Connection) -> dict[str, Any]:
    """Return the result of the module."""
    with connection.northbound() as session:
        document = compiled(session, DocumentChange(), whole=True).document
    if document.observed.unread:
        # An incomplete list would withdraw the prefixes of working networks.
        raise Refused(f"Cannot determine the BGP prefixes: {damage(document.observed.unread[0])}")
    return {"changed": False, "routes": announcements(document), "evacuated": sorted(document.observed.evacuated)}
