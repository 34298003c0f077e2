# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

"""The play or batch of each site that has started, and that no host has finished."""

from __future__ import annotations

from dataclasses import asdict, dataclass
from typing import Any

from ansible_collections.overlay.ovn.plugins.module_utils.errors import TAKEN_OVER, first_few

from ..runtime import run_state
from . import journal

# By site. The key outlasts a playbook, so that the next imported playbook stops too.
BATCHES: run_state.Key[dict[str, dict[str, Any]]] = run_state.Key("process/unfinished")
STOPPED = "The playbook stopped, because no host finished the play"
REPEAT = "Correct the error or start the lost host, and run the same command again."
STAYS_DOWN = "If a deployed host is down for longer, run overlay.ovn.status: it names the offline networks and the next step."


@dataclass(frozen=True)
class Batch:
    """The hosts that run a play together."""

    play: str
    hosts: list[str]
    # How the user continues if no host finishes.
    remedy: str
    # Whether the playbook was imported with `when`.
    has_condition: bool

    def explanation(self) -> str:
        """Return why the playbook stopped, which hosts it lost, and how to continue."""
        unreachable = sorted(set(run_state.items(run_state.UNREACHABLE)))
        sentences = [f"{STOPPED} '{self.play}', which ran on {first_few(self.hosts)}."]
        if any(TAKEN_OVER in text for _host, text, _not_started in run_state.items(journal.FAILURES)):
            sentences.append(TAKEN_OVER)
        elif unreachable:
            sentences += [f"Cannot reach {first_few(unreachable)}.", self.remedy, STAYS_DOWN]
        else:
            sentences.append(self.remedy)
        return " ".join(sentences)


def failed_hosts() -> list[str]:
    """Return the hosts with a recorded error, except those that were only kept from starting a play."""
    last_flags = {host: not_started for host, _text, not_started in run_state.items(journal.FAILURES)}
    return [host for host, not_started in last_flags.items() if not not_started]


def batches() -> dict[str, Batch]:
    """Return the unfinished batch of each site."""
    return {site_id: Batch(**fields) for site_id, fields in run_state.load(BATCHES, {}).items()}


def record(site_id: str, batch: Batch) -> None:
    run_state.save(BATCHES, {**run_state.load(BATCHES, {}), site_id: asdict(batch)})


def discard(site_id: str) -> None:
    saved = run_state.load(BATCHES, {})
    if saved.pop(site_id, None):
        run_state.save(BATCHES, saved)
