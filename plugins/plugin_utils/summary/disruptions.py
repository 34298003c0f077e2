# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Select the changes that can interrupt traffic, which the approver of an AWX job sees first."""

from __future__ import annotations

import re
from collections.abc import Iterable

from .journal import GATEWAYS, NETWORKS, Change

# Modules describe their actions as text. A verb must be a word of its own, because names and paths can contain one.
DISRUPTIVE = re.compile(
    r"(?<!\S)(deleted?|destroy|removed?|restart|stop|disable|detach|disconnect|unload|turn off|move|evacuated)(?![^\s,])", re.IGNORECASE
)
LABELS = {NETWORKS: "Networks", GATEWAYS: "Gateways"}


def disruptions(changes: Iterable[Change]) -> list[str]:
    """Return one line for each deletion, restart or similar action, with the hosts that it affects."""
    hosts: dict[str, set[str]] = {}
    for change in sorted(changes, key=lambda each: each.host != NETWORKS):
        destroyed = [f"destroy {', '.join(names)}"] if (names := change.names.get("destroy")) else []
        for text in (*destroyed, *filter(DISRUPTIVE.search, change.actions)):
            hosts.setdefault(text, set()).add(LABELS.get(change.host, change.host))
    return [f"{', '.join(sorted(names))}: {text}." for text, names in hosts.items()]
