#!/usr/bin/python
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: backup_timer
short_description: Schedule backups of the OVN databases on a central host
version_added: 0.1.0
author:
  - overlay.ovn contributors (@overlay-ovn)
description:
  - Installs the systemd timer C(overlay-ovn-backup.timer), which creates the same verified backups as M(overlay.ovn.database_backup)
    without an Ansible controller.
  - The module also runs the service immediately if the timer was not running, its last run failed, or a backup is overdue.
  - If the service fails after its backup, for example in a command of a drop-in, its restarts reuse that backup until the next one is due.
extends_documentation_fragment:
  - overlay.ovn.attributes
  - overlay.ovn.attributes.central_group
  - overlay.ovn.central
options:
  schedule:
    description:
      - When to create backups, as a calendar expression of systemd.time(7) in the host's time zone. Each backup starts after a random
        delay of up to one minute.
      - If omitted, an installed timer keeps its schedule, and a new one runs V(daily). A failed immediate run then only causes a warning.
    type: str
  folder:
    description:
      - The directory on the central host that holds the backups. Each backup is a subdirectory.
      - The default is V(/var/backups/ovn). If O(schedule) is omitted too, an installed timer keeps its directory.
    type: path
  keep:
    description:
      - The number of scheduled backups to keep. Their names end with C(-scheduled), and the timer deletes no others.
      - Fewer are kept if they would take more disk space than they leave free.
      - If omitted, an installed timer keeps its limit, and a new one keeps V(14).
    type: int
  timeout:
    description:
      - The maximum time to wait for a database server, in seconds.
    type: int
    default: 300
  state:
    description:
      - Whether the timer is installed. V(absent) keeps the existing backups.
    type: str
    choices: [present, absent]
    default: present
"""

EXAMPLES = r"""
- name: Back up the databases every night
  overlay.ovn.backup_timer:
    schedule: "*-*-* 02:30"
"""

RETURN = r"""
findings:
  description:
    - The problems that the timer had before the task ran, each with an C(id), C(severity), C(message) and C(remedy). The C(status)
      playbook runs the module in check mode to read them.
  returned: success
  type: list
  elements: dict
"""

from ansible_collections.overlay.ovn.plugins.module_utils.features.timers.backup import ARGUMENTS, run_backup_timer
from ansible_collections.overlay.ovn.plugins.module_utils.run import Task, run_module

TASK = Task(ARGUMENTS, run_backup_timer)


def main() -> None:
    run_module(TASK)


if __name__ == "__main__":
    main()
