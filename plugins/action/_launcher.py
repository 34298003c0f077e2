# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

"""The action of the modules that always run on their host."""

from __future__ import annotations

from ansible_collections.overlay.ovn.plugins.plugin_utils.actions.launcher import LauncherAction


class ActionModule(LauncherAction):
    """The action of all modules that meta/runtime.yml routes here."""
