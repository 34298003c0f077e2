# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The Prometheus text format."""

from __future__ import annotations

from collections.abc import Iterable
from typing import NamedTuple


class Sample(NamedTuple):
    """One value of a metric."""

    name: str
    help: str
    value: float
    labels: dict[str, str]
    type: str = "gauge"


def sample(name: str, description: str, value: float, **labels: str) -> Sample:
    """Return a sample of the gauge ovn_NAME. The event counts of daemons are gauges too, as in ovn-kubernetes, whose names they have."""
    return Sample(f"ovn_{name}", description, value, labels)


def render(samples: Iterable[Sample]) -> str:
    """Return the content of a textfile."""
    families: dict[tuple[str, str, str], dict[str, float]] = {}
    for each in samples:
        labels = ",".join(f'{key}="{_escape(value)}"' for key, value in each.labels.items())
        families.setdefault((each.name, each.help, each.type), {})[f"{{{labels}}}" if labels else ""] = each.value
    lines = []
    for (name, description, kind), series in families.items():
        lines += [
            f"# HELP {name} {description}",
            f"# TYPE {name} {kind}",
            *(f"{name}{labels} {value:.15g}" for labels, value in series.items()),
        ]
    return "".join(f"{line}\n" for line in lines)


def _escape(value: str) -> str:
    return value.replace("\\", "\\\\").replace('"', '\\"').replace("\n", "\\n")
