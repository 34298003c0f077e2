# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Refer the user of a playbook that could not reach a host to the status playbook, which knows the next step."""

from __future__ import annotations

from ansible_collections.overlay.ovn.plugins.module_utils.errors import first_few

from ..runtime import run_state

PLAYBOOKS = ("site", "evacuate")
PENDING: run_state.Key[bool] = run_state.Key("run/unreachable-advice")


def start(playbook: str | None) -> None:
    if playbook in PLAYBOOKS:
        run_state.save(PENDING, True)


def take_advice() -> str:
    """Return the advice once per playbook, or an empty string if there is none."""
    if not run_state.load(PENDING):
        return ""
    run_state.discard(PENDING)
    if hosts := first_few(sorted(set(run_state.items(run_state.UNREACHABLE)))):
        return f"Cannot reach {hosts}. If a deployed host is down, run overlay.ovn.status: it names the offline networks and the next step."
    return ""
