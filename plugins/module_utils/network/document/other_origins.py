# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Keep one inventory from changing or deleting the resources of another, which it may list by accident under the same name."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping

from ...errors import Fault, first_few
from ...model.marks import EXTRA_ORIGIN
from ..base.memory import Remembered
from .orphans import DEFAULT_ORIGIN, UNKNOWN_ORIGIN, stored_origin

TAKE_OVER = "set force: true (-e ovn_networks_force=true) for one run"


def other_origin(homes: list[Remembered], claimed: Iterable[str | None]) -> str | None:
    """Return the named origin of a stored resource if a task claims only other origins. A task without an origin acts for any."""
    stored = stored_origin(homes)
    named = set(claimed) - {None, "", EXTRA_ORIGIN}
    if not named or stored in (*named, DEFAULT_ORIGIN, UNKNOWN_ORIGIN, EXTRA_ORIGIN):
        return None
    return stored


def change_fault(path: str, label: str, origin: str) -> Fault:
    remedy = f"Use another name, or copy its definition. To take it over, {TAKE_OVER}."
    return Fault(path, f"{label} belongs to the origin {origin}, which defines it differently. {remedy}")


def deletion_fault(path: str, label: str, origin: str) -> Fault:
    remedy = f"Leave it out of this run. To delete it regardless, {TAKE_OVER}."
    return Fault(path, f"{label} would be deleted, but belongs to the origin {origin}. {remedy}")


def kept_origin_warnings(origins: Mapping[str, str]) -> Iterator[str]:
    """Yield a warning for each origin that keeps listed resources. C(origins) has the origin of each label."""
    for origin in sorted(set(origins.values())):
        labels = first_few(label for label, each in origins.items() if each == origin)
        yield (
            f"These resources keep the origin {origin}, which defines them identically: {labels}. "
            f"You can reference them without listing them. To take them over, {TAKE_OVER}."
        )
