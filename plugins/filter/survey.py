# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Internal filters of the survey role. Each filter is documented in a YAML file of the same name."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from ansible_collections.overlay.ovn.plugins.plugin_utils import optional_roles, site_plan, survey
from ansible_collections.overlay.ovn.plugins.plugin_utils.untrusted import text_filters


class FilterModule:
    """The filters of this file."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        return text_filters({
            "_assumed_gateways": site_plan.assumed_gateways,
            "_central_results": survey.central_results,
            "_checks": survey.checks,
            "_host_state": survey.host_state,
            "_role_removals": optional_roles.role_removals,
            "_site_plan": site_plan.site_plan,
            "_staged_checks": survey.staged_checks,
            "_survey_scope": site_plan.survey_scope,
            "_without_nulls": survey.without_nulls,
        })
