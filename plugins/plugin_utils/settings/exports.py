# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Make typed settings available to the tasks of a role."""

from __future__ import annotations

from dataclasses import asdict, is_dataclass
from functools import cached_property
from typing import Any, TypeVar

Value = TypeVar("Value")


class exported(cached_property[Value]):  # noqa: N801
    """A cached property that tasks can read. All exported properties of an object are computed together, so each must be cheap."""


def export(value: Any) -> Any:
    """Return the exported properties of a settings object, or the fields of a dataclass, as a dictionary. Return other values unchanged."""
    if is_dataclass(value) and not isinstance(value, type):
        return asdict(value)
    names = [name for kind in type(value).__mro__ for name, member in vars(kind).items() if isinstance(member, exported)]
    return {name: export(getattr(value, name)) for name in names} if names else value
