# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _listeners
short_description: (internal) Apply planned changes to the database listeners
version_added: 0.2.0
description:
  - This module is internal to the collection and may change without notice. Do not use it in a task.
  - It runs M(overlay.ovn.nb_connection) and M(overlay.ovn.sb_connection) over the Unix sockets of the host.
options:
  listeners:
    description: The listeners of the cluster plan, each with its current row in C(before).
    type: list
    elements: dict
    required: true
author:
  - overlay.ovn contributors (@overlay-ovn)
"""

EXAMPLES = r"""
- name: Update the listeners
  overlay.ovn._listeners:
    listeners: "{{ planned }}"
"""

RETURN = r"""
changes:
  description: One phrase for each change.
  returned: success
  type: list
  elements: str
"""

from ansible_collections.overlay.ovn.plugins.module_utils.run import Task, run_module
from ansible_collections.overlay.ovn.plugins.module_utils.tasks.database_listeners import ARGUMENTS, run_listeners

TASK = Task(ARGUMENTS, run_listeners)


def main() -> None:
    run_module(TASK)


if __name__ == "__main__":
    main()
