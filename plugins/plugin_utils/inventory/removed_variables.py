# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reject the variables that were removed. Ansible would ignore them, so their successors would silently have their defaults."""

from __future__ import annotations

from collections.abc import Container, Mapping
from typing import Any

from ...module_utils.errors import Fault, InvalidInput, sure

# The successor of each removed variable, or None if what it enabled can no longer be turned off.
REMOVED = {
    "ovn_awx_confirm_teardown": None,
    "ovn_backup": "ovn_undo_history",
    "ovn_backup_dir": "ovn_undo_dir",
    "ovn_backup_keep": "ovn_undo_keep",
    "ovn_rehearse": "ovn_simulate",
    "ovn_restore": "ovn_restore_backup",
}


def removed_faults(*scopes: Container[str]) -> list[Fault]:
    """Return an error for each removed variable that one of the scopes defines."""
    return [_fault(name) for name in REMOVED if any(name in scope for scope in scopes)]


def reject_removed(*scopes: Container[str]) -> None:
    """Raise InvalidInput if one of the scopes defines a removed variable."""
    if faults := removed_faults(*scopes):
        raise InvalidInput(faults)


def require_successor(variables: Mapping[str, Any], name: str) -> None:
    """Raise InvalidInput if the default of a successor would replace the value of the removed variable `name`.

    An undo or a restore has only this check, so an extra variable lets it proceed without an edit of the inventory.
    """
    if name in variables and variables.get(sure(REMOVED[name])) is None:
        raise InvalidInput([_fault(name)])


def _fault(name: str) -> Fault:
    if REMOVED[name] is None:
        return Fault(name, "this variable was removed, because what it enabled is now always on. Delete it.")
    return Fault(name, f"this variable was removed. Rename it to {REMOVED[name]}, which takes the same value.")
