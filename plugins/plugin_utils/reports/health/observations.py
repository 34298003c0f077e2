# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The module results that the steps of the status playbook collect for the report."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any

from ...runtime import run_state

OBSERVED: run_state.Key[dict[str, Any]] = run_state.Key("run/observed")


def load(host: str) -> dict[str, Any]:
    """Return the results of one host by name."""
    return run_state.load(OBSERVED.of(host), {})


def load_all(hosts: Iterable[str]) -> dict[str, dict[str, Any]]:
    return {host: load(host) for host in hosts}


def save(host: str, **results: Any) -> None:
    """Add results. Tasks that run concurrently must not save for the same host."""
    reset(host, **{**load(host), **results})


def reset(host: str, **results: Any) -> None:
    """Replace all results of a host."""
    run_state.save(OBSERVED.of(host), results)
