# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Internal filters for pruning. Each is documented in a YAML file of the same name."""

from __future__ import annotations

from collections.abc import Callable

from ansible_collections.overlay.ovn.plugins.plugin_utils.prune import prune_scope, with_extra_origin
from ansible_collections.overlay.ovn.plugins.plugin_utils.untrusted import text_filters


class FilterModule:
    """Registers the filters with Ansible."""

    def filters(self) -> dict[str, Callable[..., object]]:
        return text_filters({"_prune_scope": prune_scope, "_with_extra_origin": with_extra_origin})
