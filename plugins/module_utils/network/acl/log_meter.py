# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Rate limits for ACL logging. The meter limits only the log messages, never the traffic (ovn-nb(5), ACL:meter)."""

from __future__ import annotations

from ...model import northbound as nb
from ...model.edits import Merge
from ...model.rows import Row, Scope, row
from ..base import forms
from ..base.reading import Reading
from ..state.acl import Acl
from ..state.settings import Settings

RATES = range(1, 1_000_001)


def read_log_rate(reading: Reading, option: str) -> int | None:
    """Return the validated rate limit, or None if there is none."""
    rate = reading.get(option)
    return None if rate is None else reading.checked(option, forms.within, rate, RATES, " messages per second")


def meter_rows(owner: Acl | Settings, marks: Merge) -> list[Row]:
    """Return the meter of an ACL's rules or a network's default actions. It is fair, so one busy rule does not silence the others."""
    if not owner.log_rate:
        return []
    meter = row(nb.METER, (_name(owner),), {"unit": "pktps", "fair": True, "external_ids": marks})
    return [meter, row(nb.METER_BAND, ("drop", owner.log_rate), {"external_ids": marks}, parent=meter.ref)]


def meter_columns(owner: Acl | Settings, former: Acl | Settings | None, logged: bool) -> dict[str, str | None]:
    """Return the meter column of an ACL row. The column is not managed unless a rate limit is or was set."""
    return {"meter": _name(owner) if logged and owner.log_rate else None} if _is_limited(owner, former) else {}


def meter_scopes(owner: Acl | Settings, former: Acl | Settings | None, mark: tuple[str, str]) -> list[Scope]:
    """Return the scopes that delete an obsolete meter or band."""
    return [Scope(table, (mark,)) for table in (nb.METER_BAND, nb.METER)] if _is_limited(owner, former) else []


def _is_limited(owner: Acl | Settings, former: Acl | Settings | None) -> bool:
    """Return whether a rate limit is set before or after the change."""
    return bool(owner.log_rate or former and former.log_rate)


def _name(owner: Acl | Settings) -> str:
    """Return the name of the meter."""
    return f"overlay-log-acl-{owner.group}" if isinstance(owner, Acl) else f"overlay-log-network-{owner.names.base}"
