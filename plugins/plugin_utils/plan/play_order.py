# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

"""A play or batch starts only if a host finished the previous one. The design decisions in the manual give the reason."""

from __future__ import annotations

from ansible_collections.overlay.ovn.plugins.module_utils.errors import first_few

from ..contract.step import Context, PlanError
from ..settings.site import Site
from ..summary import unfinished


def start(context: Context) -> None:
    """Fail unless a host finished the previous batch, and record this one.

    The option `remedy` replaces the advice to repeat the run. The option `previous_group` names the hosts of the previous play, which
    leaves no record if all of them were lost before it.
    """
    site = context.site
    require_previous(site)
    play = str(site.variables["ansible_play_name"]).strip()
    remedy = context.options.get("remedy", unfinished.REPEAT)
    unfinished.record(site.hosts.site_id, unfinished.Batch(play, site.hosts.batch, remedy))
    if group := context.options.get("previous_group"):
        _require_member(site, group)


def _require_member(site: Site, group: str) -> None:
    """Fail if all hosts of a group that this play selects have left the run."""
    members = [host for host in site.hosts.group(group) if host in site.hosts.selected]
    if members and set(members).isdisjoint(site.hosts.active):
        raise PlanError(
            f"The previous play could not run, because it needs one of these failed or unreachable hosts: {first_few(members)}."
        )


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
