# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the survey of the site playbook found out about the features, for its later steps."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any

from ..runtime import run_state
from .step import Result

DELEGATE: run_state.Key[dict[str, Any]] = run_state.Key("run/delegate")
CHECKS: run_state.Key[dict[str, Any]] = run_state.Key("run/checks")


def save_delegate(feature: str, host: str, result: Result) -> None:
    run_state.save(DELEGATE.of(feature, host), result)


def delegate_results(feature: str, hosts: Iterable[str]) -> list[Result]:
    """Return the results of Feature.delegate_module in the form of a loop over the hosts."""
    return [{**run_state.load(DELEGATE.of(feature, host), {"unreachable": True}), "item": host} for host in hosts]


def save_checks(feature: str, host: str, results: Mapping[str, Result]) -> None:
    run_state.save(CHECKS.of(feature, host), dict(results))


def check_results(feature: str, hosts: Iterable[str]) -> dict[str, dict[str, Result]]:
    """Return the results of the passed checks, by host and type of check."""
    return {host: run_state.load(CHECKS.of(feature, host), {}) for host in hosts}
