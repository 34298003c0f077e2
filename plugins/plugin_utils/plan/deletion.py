# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""With ovn_state=absent, a playbook that applies the inventory deletes it, and needs the same confirmation as a teardown."""

from __future__ import annotations

from ...module_utils.errors import Fault, InvalidInput, first_few
from ..contract.step import Context


def require_confirmation(context: Context) -> None:
    """Raise InvalidInput if a real run would apply ovn_state=absent to a host of the play without ovn_teardown_confirm."""
    site = context.site
    if site.run.check_mode:
        return
    removed = [host for host in site.hosts.selected if site.hostvars[host].optional("ovn_state") == "absent"]
    if unconfirmed := [host for host in removed if not site.hostvars[host].flag("ovn_teardown_confirm")]:
        message = (
            f"'absent' makes this playbook delete what it would otherwise deploy on {first_few(unconfirmed)}, and needs a confirmation. "
            "Remove the variable, and use the teardown playbook to delete a site. To preview this run, add --check. "
            "To continue, add -e ovn_teardown_confirm=true."
        )
        raise InvalidInput([Fault("ovn_state", message)])
