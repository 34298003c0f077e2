# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

"""A play or batch starts only if a host finished the previous one. The design decisions in the manual give the reason."""

from __future__ import annotations

from ..contract.step import Context, PlanError
from ..settings.site import Site
from ..summary import unfinished


def start(context: Context) -> None:
    """Fail unless a host finished the previous batch, and record this one. The option `remedy` replaces the advice to repeat the run."""
    site = context.site
    require_previous(site)
    play = str(site.variables["ansible_play_name"]).strip()
    remedy = context.options.get("remedy", unfinished.REPEAT)
    unfinished.record(site.hosts.site_id, unfinished.Batch(play, site.hosts.batch, remedy))


def finish(context: Context) -> None:
    """Record that a host has finished the current batch."""
    unfinished.discard(context.site.hosts.site_id)


def require_previous(site: Site) -> None:
    """Fail unless a host finished the previous batch."""
    accept_early_end(site)
    if batch := unfinished.batches().get(site.hosts.site_id):
        raise PlanError(batch.explanation())


def accept_early_end(site: Site) -> None:
    """Count the previous batch as finished if one of its hosts has not failed, as after end_host or clear_host_errors."""
    batch = unfinished.batches().get(site.hosts.site_id)
    if batch and set(batch.hosts).intersection(site.hosts.active):
        unfinished.discard(site.hosts.site_id)
