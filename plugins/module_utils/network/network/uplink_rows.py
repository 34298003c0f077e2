# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The row that remembers an uplink, whether networks are on it or not. Pure.

OVN knows no uplinks. A Copp without meters, which no router or switch names, means nothing to it: ovn-northd looks at a Copp
where somebody names it, and makes nothing of it in the southbound database (ovn-nb(5), Copp table). Its name is unique.
"""

from __future__ import annotations

from ...model import northbound as nb
from ...model.edits import Merge
from ...model.marks import UPLINK_MARK
from ...model.rows import Ref, Row, Scope, row
from ..base.memory import remembered
from ..state.document import Document
from ..state.site_gateways import SiteGateways
from ..state.uplink import Uplink
from .shared_switch import shared_switch_rows

KIND = "uplinks"


def uplink_rows(uplink: Uplink, document: Document) -> list[Row]:
    marks = {UPLINK_MARK: uplink.name, **remembered(KIND, uplink.options)}
    return [row(nb.COPP, uplink_home(uplink.options).key, {"external_ids": Merge(marks)}),
            *shared_switch_rows(uplink, document.former.get(KIND, {}).get(uplink.identity))]


def uplink_scopes(uplink: Uplink, document: Document) -> list[Scope]:
    """An interrupted change can leave a shared switch that the stored uplink does not have."""
    return [Scope(nb.LOGICAL_SWITCH, ((UPLINK_MARK, uplink.name),))]


def uplink_absent(uplink: Uplink, document: Document) -> list[Row]:
    gateways = [SiteGateways().row(uplink.name)] if uplink.name in document.observed.site_gateways else []
    return [Row(uplink_home(uplink.options), state="absent"), *shared_switch_rows(None, uplink), *gateways]


def uplink_home(options: dict) -> Ref:
    """Its row."""
    return Ref(nb.COPP, (f"overlay-uplink-{options['name']}",))
