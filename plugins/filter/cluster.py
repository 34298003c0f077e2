# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

"""What the databases of central hosts have to do to be one cluster. Each filter has its documentation in a file of its name."""

from __future__ import annotations

from ansible_collections.overlay.ovn.plugins.plugin_utils.actions.untrusted import text_filters
from ansible_collections.overlay.ovn.plugins.plugin_utils.cluster import trust
from ansible_collections.overlay.ovn.plugins.plugin_utils.cluster.plans import cluster_plan, cluster_rebuild, cluster_removal, pki_plan


class FilterModule:
    """The filters of this collection."""

    def filters(self) -> dict:
        return text_filters({
            each.__name__: each for each in (cluster_plan, cluster_rebuild, cluster_removal, pki_plan, trust.pki_requests)
        })
