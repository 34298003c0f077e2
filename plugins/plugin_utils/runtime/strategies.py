# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Identify the Ansible strategies in which all hosts finish a task before the next task starts."""

from __future__ import annotations

LINEAR = ("linear", "debug", "mitogen", "mitogen_linear")
MITOGEN_CONCURRENT = ("mitogen_free", "mitogen_host_pinned")


def is_linear(strategy: str) -> bool:
    """Return whether a strategy, with or without a collection name, is known to keep the hosts in step."""
    return strategy.rpartition(".")[2] in LINEAR


def linear_variant(strategy: str) -> str:
    """Return the closest linear strategy. Mitogen's strategies also provide the connections, so some hosts are unreachable without one."""
    collection, dot, name = strategy.rpartition(".")
    if name in MITOGEN_CONCURRENT:
        return f"{collection}{dot}mitogen_linear"
    return strategy if is_linear(strategy) else "linear"
