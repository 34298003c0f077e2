# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The gateways that the site playbook stores for each uplink, so that a task can choose among them as the playbook does."""

from __future__ import annotations

import json
from collections.abc import Mapping
from contextlib import suppress
from dataclasses import asdict, dataclass, field, replace
from typing import Any

from ...model import northbound as nb
from ...model.edits import Merge
from ...model.marks import GATEWAYS_MARK
from ...model.rows import Row, row


@dataclass(frozen=True)
class SiteGateways:
    """The chassis that can serve one uplink, including evacuated ones."""

    chassis: tuple[str, ...] = ()
    # These are the options of GatewayLimit.
    limit: int | None = None
    preferred: tuple[str, ...] = ()
    last: tuple[str, ...] = ()
    # The transport zones of each chassis that can be a witness.
    witnesses: Mapping[str, tuple[str, ...]] = field(default_factory=dict)
    # The inventory that stored them. Another one may list only some of the hosts.
    origin: str = ""

    @classmethod
    def of(cls, values: Mapping[str, Any]) -> SiteGateways:
        """Read the stored form, which an item of the option site_gateways also has."""
        chassis, preferred, last = (tuple(map(str, values.get(key) or ())) for key in ("chassis", "preferred", "last"))
        witnesses = {str(name): tuple(map(str, zones)) for name, zones in (values.get("witnesses") or {}).items()}
        return cls(chassis, max(int(values.get("limit") or 0), 0) or None, preferred, last, witnesses, str(values.get("origin") or ""))

    def without(self, name: str, *, keep_witness: bool) -> SiteGateways:
        witnesses = {each: zones for each, zones in self.witnesses.items() if each != name or keep_witness}
        return replace(self, chassis=tuple(each for each in self.chassis if each != name), witnesses=witnesses)

    def row(self, uplink: str) -> Row:
        """Return the change that stores these gateways, or that deletes the key if there are none."""
        text = json.dumps({key: value for key, value in asdict(self).items() if value}, sort_keys=True, separators=(",", ":"))
        return row(nb.NB_GLOBAL, (), {"external_ids": Merge({GATEWAYS_MARK + uplink: text if self.chassis else None})})


def stored_gateways(marks: Mapping[str, str]) -> dict[str, SiteGateways]:
    """Return the gateways by uplink from the external_ids of NB_Global, without any that a manual edit has made unreadable."""
    found = {}
    for key, text in marks.items():
        if key.startswith(GATEWAYS_MARK):
            with suppress(AttributeError, TypeError, ValueError):
                found[key.removeprefix(GATEWAYS_MARK)] = SiteGateways.of(json.loads(text))
    return found
