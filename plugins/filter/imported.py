# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Filters that inspect how a playbook was started."""

from __future__ import annotations

import os

from ansible import context

from ansible_collections.overlay.ovn.plugins.plugin_utils.invocation import invocation_error
from ansible_collections.overlay.ovn.plugins.plugin_utils.untrusted import text_filters

OURS = "overlay.ovn."


def is_imported(playbook_dir: str) -> bool:
    """Return whether none of the playbooks on the command line belongs to this collection or to `playbook_dir`."""
    started = context.CLIARGS.get("args") or ()
    return not any(name.startswith(OURS) or _folder(name) == os.path.realpath(playbook_dir) for name in started)


def _folder(playbook: str) -> str:
    return os.path.dirname(os.path.realpath(playbook))


class FilterModule:
    """The filters of this collection."""

    def filters(self) -> dict:
        return text_filters({"is_imported": is_imported, "_invocation_error": invocation_error})
