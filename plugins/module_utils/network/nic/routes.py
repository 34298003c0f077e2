# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""How what lies behind a NIC is reached through the router of its network."""

from __future__ import annotations

from collections.abc import Collection, Iterable

from ...model import northbound as nb
from ...model import values
from ...model.edits import Members
from ...model.rows import Row, row
from ..base.addresses import Prefix
from ..base.refs import Refs, nic_marks
from ..state.nic_addressing import Addressing

VERSIONS = (4, 6)


def route_rows(here: Addressing, refs: Refs) -> list[Row]:
    """The router's ways: by the NIC's own address of the family. None yet while OVN has to assign it."""
    if not here.prefixes:
        return []
    nic = here.nic
    ways = {each.version: str(each) for each in here.known}
    return [
        row(nb.STATIC_ROUTE, (values.prefix(str(prefix)), ways[prefix.version], None, None), {
            "output_port": nic.names.internal_router_port,
            "external_ids": nic_marks(nic.names, nic.port),
        }, parent=refs.router)
        for prefix in here.prefixes if prefix.version in ways
    ]


def source_rows(wanted: Collection[Prefix], gone: Collection[Prefix], refs: Refs) -> list[Row]:
    """The network's address sets, from which alone its router lets packets through."""
    if not (wanted or gone):
        return []
    edits = {version: Members(_texts(wanted, version), _texts(gone, version)) for version in VERSIONS}
    return [Row(refs.routes[version], {"addresses": edit}) for version, edit in edits.items() if edit.add or edit.remove]


def _texts(prefixes: Iterable[Prefix], version: int) -> frozenset[str]:
    return frozenset(str(each) for each in prefixes if each.version == version)
