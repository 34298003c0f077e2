# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""An instance that does not run keeps no other from its NICs: those that can be served are, the others are told."""

from __future__ import annotations

from collections.abc import Callable

from ...errors import Fault, InvalidInput

Entries = list[tuple[str, dict]]
# So many instances may end one after the other while the task works; what keeps more from their NICs is a fault of the host's.
PATIENCE = 5


def partly(entries: Entries, params: dict, run: Callable[[Entries], dict]) -> dict:
    """The result of C(run) with the entries that it takes; C(left_out) of the result says why the others were not.

    What C(run) refuses it refuses before it writes anything that stays.
    """
    if params["purge"]:
        raise InvalidInput([Fault("partial", (
            "the options partial and purge cannot be combined, because purging would delete the skipped NICs. Use only one of the two options."
        ))])
    faults: list[Fault] = []
    for left in range(PATIENCE, -1, -1):
        try:
            result = run(entries)
            return {**result, "left_out": reasons(faults) + result["left_out"]}
        except InvalidInput as exc:
            rest = [entry for entry in entries if not any(_is_of(fault, entry[0]) for fault in exc.faults)]
            if len(rest) == len(entries) or not left:
                raise
            entries, faults = rest, [*faults, *exc.faults]
    raise AssertionError("the last try ends with a result or an error")


def _is_of(fault: Fault, path: str) -> bool:
    return fault.path == path or fault.path.startswith(f"{path}.")


def reasons(faults: list[Fault]) -> list[dict]:
    """The NICs that are left out, and why."""
    return [{"iface_id": fault.about, "message": fault.message} for fault in faults]
