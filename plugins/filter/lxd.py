# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The internal filter of the import_lxd playbook, documented in _lxd_import.yml."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any


def _lxd_import(*arguments: Any) -> dict[str, Any]:
    # Imported on demand: Ansible loads all filter files of the collection whenever a task uses one filter.
    from ansible_collections.overlay.ovn.plugins.plugin_utils.lxd_import.files import lxd_import
    return lxd_import(*arguments)


class FilterModule:
    """Registers the filter with Ansible."""

    def filters(self) -> dict[str, Callable[..., object]]:
        return {"_lxd_import": _lxd_import}
