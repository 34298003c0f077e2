# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Ask for the confirmation of the format update before a playbook changes any host."""

from __future__ import annotations

from collections.abc import Sequence

from ...module_utils.errors import UNTOUCHED
from ...module_utils.model.stored_format import confirmation_request, confirms
from ..contract.step import PlanError
from ..settings.site import Site


def require_confirmation(site: Site, changes: Sequence[str], *, is_listed: bool) -> None:
    """Fail a real run unless the user accepts the `format_changes` that the networks module predicted."""
    if changes and not site.run.check_mode and not confirms(site.db.accepted_format):
        raise PlanError([*confirmation_request(changes, is_listed).splitlines(), UNTOUCHED])
