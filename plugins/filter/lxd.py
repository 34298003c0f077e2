# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The internal filters of the lxd role, each documented in a YAML file of the same name."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from ansible_collections.overlay.ovn.plugins.plugin_utils.lxd_hosts import cluster_error
from ansible_collections.overlay.ovn.plugins.plugin_utils.untrusted import text_filters


def _lxd_import(*arguments: Any) -> dict[str, Any]:
    # Imported on demand: Ansible loads all filter files of the collection whenever a task uses one filter.
    from ansible_collections.overlay.ovn.plugins.plugin_utils.lxd_import.files import lxd_import
    return lxd_import(*arguments)


class FilterModule:
    """Registers the filters with Ansible."""

    def filters(self) -> dict[str, Callable[..., object]]:
        return text_filters({"_lxd_cluster_error": cluster_error, "_lxd_import": _lxd_import})
