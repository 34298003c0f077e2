#!/usr/bin/python
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: undo_history
short_description: (internal) List or replicate the undo history of network changes
version_added: 0.1.0
description:
  - Lists the undo records that M(overlay.ovn.networks) saved on a host, exports them, and imports records from another host.
  - The roles use this module to keep a copy of the history on every central host.
author:
  - overlay.ovn contributors (@overlay-ovn)
extends_documentation_fragment:
  - overlay.ovn.attributes
attributes:
  action_group:
    description: Use C(group/overlay.ovn.ovn) in C(module_defaults) to set defaults for all modules of this collection.
    support: full
    membership:
      - overlay.ovn.ovn
options:
  path:
    description:
      - The directory in which M(overlay.ovn.networks) saves the history of network changes, so that they can be undone. A missing directory
        is treated as an empty history.
    type: path
    default: /var/lib/overlay-ovn/backups
  records:
    description:
      - The saved history of network changes to import from another host, so that the changes can also be undone from this host. Run this
        module with O(export=true) on the source host, and pass its return value RV(records) here. Existing history files are never
        overwritten.
    type: dict
  keep:
    description:
      - The maximum number of entries to keep in the host's saved history of network changes. The module first imports the entries in
        O(records), then deletes the oldest entries above the limit.
    type: int
    default: 50
  export:
    description:
      - Whether to return the host's saved history of network changes, so that it can be copied to another host. The result omits the
        history entries that the same task imports with O(records).
    type: bool
    default: false
  timeout:
    description:
      - This module ignores the timeout. The option exists so that you can set one timeout for all modules of this collection with
        C(module_defaults).
    type: int
seealso:
  - module: overlay.ovn.networks
"""

EXAMPLES = r"""
- name: Export the undo history of host1
  overlay.ovn.undo_history:
    export: true
  delegate_to: host1
  register: history

- name: Import the undo history on host2
  overlay.ovn.undo_history:
    records: "{{ history.records }}"
  delegate_to: host2
"""

RETURN = r"""
files:
  description: The files in the host's saved history of network changes, oldest first.
  returned: success
  type: list
  elements: dict
  sample: [{"path": "/var/lib/overlay-ovn/backups/2026-12-21T11-30-05-301174Z.json"}]
records:
  description:
    - The host's saved history of network changes, for importing on another host. Each key is a file name, and each value is the file's
      content in an internal encoding. Empty unless O(export=true).
  returned: success
  type: dict
"""

from ansible_collections.overlay.ovn.plugins.module_utils.run import Task, run_module
from ansible_collections.overlay.ovn.plugins.module_utils.tasks.undo_history import ARGUMENTS, run_undo_history

TASK = Task(ARGUMENTS, run_undo_history)


def main() -> None:
    run_module(TASK)


if __name__ == "__main__":
    main()
