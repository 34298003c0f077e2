# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

"""A play or batch starts only if a host finished the previous one.

Ansible ends a playbook only if the new failures equal the size of the batch. An earlier unreachable host makes that count too small, and
any_errors_fatal or run_once counts a new one twice. The next play or batch then starts, and could reboot a second RAFT member. Each play of
a playbook that changes something therefore records its start and end on the controller, and fails if the previous batch of the site has no
end. It fails instead of using end_play, so that the user's later plays skip those hosts too.

A play whose hosts were all lost earlier records nothing, so the play before an essential one checks for its hosts with next_group.

any_errors_fatal and run_once also override ignore_unreachable, and fail all hosts without a message. A task that ignores unreachable hosts
therefore turns both off, or sets ignore_errors.
"""

from __future__ import annotations

from ansible_collections.overlay.ovn.plugins.module_utils.errors import first_few

from ..contract.step import Context, PlanError
from ..settings.site import Site
from ..summary import unfinished


def start(context: Context) -> None:
    """Fail unless a host finished the previous batch, and record this one. The option `remedy` replaces the advice to repeat the run."""
    site = context.site
    if previous := unfinished_batch(site):
        raise PlanError(previous.explanation(), not_started=True)
    batch = unfinished.Batch(
        play=str(site.variables.get("ansible_play_name", "")).strip(),
        hosts=site.hosts.batch,
        remedy=context.options.get("remedy", unfinished.REPEAT),
        has_condition=context.has_condition,
    )
    unfinished.record(site.hosts.site_id, batch)


def finish(context: Context) -> None:
    """Record that a host has finished the current batch.

    Ansible skips a play whose hosts have all left the run, so the option `next_group` names hosts that the next play must not lack.
    The option `force_variable` names a variable that turns this check off.
    """
    site = context.site
    group = context.options.get("next_group")
    members = [host for host in site.hosts.group(group) if host in site.hosts.selected] if group else []
    if members and set(members).isdisjoint(site.hosts.active):
        force = context.options.get("force_variable")
        if not (force and site.variables.flag(force)):
            remedy = f" If they are permanently lost, add -e {force}=true." if force else ""
            raise PlanError(f"The next play needs one of these failed or unreachable hosts: {first_few(members)}.{remedy}")
    unfinished.discard(site.hosts.site_id)


def unfinished_batch(site: Site) -> unfinished.Batch | None:
    """Return the previous batch if no host finished it. Forget a batch that only ended early."""
    batch = unfinished.batches().get(site.hosts.site_id)
    if batch and _ended_without_failure(batch, site):
        unfinished.discard(site.hosts.site_id)
        return None
    return batch


def _ended_without_failure(batch: unfinished.Batch, site: Site) -> bool:
    """A host can miss the end of a play through end_host, or if the condition of an import changes. clear_host_errors revives it."""
    if set(batch.hosts).intersection(site.hosts.active):
        return True
    return batch.has_condition and not site.hosts.lost and not unfinished.failed_hosts()
