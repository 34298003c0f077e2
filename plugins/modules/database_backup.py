#!/usr/bin/python
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: database_backup
short_description: Back up the databases of a central host
version_added: 0.1.0
description:
  - Writes the northbound and the southbound database into a new folder, as standalone files with their schemas and the UUIDs of their rows
    (C(backup) of ovsdb-client(1)), while the servers run. Any working member of a cluster will do; one that is cut off is refused.
  - The folder gets its name, and older ones go, only when both files were read back.
author:
  - overlay.ovn contributors (@overlay-ovn)
extends_documentation_fragment:
  - overlay.ovn.attributes
  - overlay.ovn.attributes.central_group
  - overlay.ovn.central
options:
  folder:
    description:
      - Where the backups are.
    type: path
    default: /var/backups/ovn
  name:
    description:
      - What the backup is called. By default it is the time, such as V(20260101T120000Z).
    type: str
  keep:
    description:
      - How many backups stay of those that are named by their time. Others are never removed.
    type: int
    default: 14
  compact:
    description:
      - Whether the servers write their files anew afterwards, without their logs. A leader hands over its lead for that.
    type: bool
    default: false
  timeout:
    description:
      - How many seconds a server may take.
    type: int
    default: 300
attributes:
  diff_mode:
    details:
      - It names the folders that come and go.
  idempotent:
    details:
      - A backup of the same O(name) stays as it is. Without one, each run makes another.
notes:
  - The module runs on a central host, as a user who may open the sockets of the databases.
seealso:
  - module: overlay.ovn.database_restore
"""

EXAMPLES = r"""
- name: A backup before the upgrade
  overlay.ovn.database_backup:
    name: before-upgrade
"""

RETURN = r"""
path:
  description: The folder of the backup, with C(ovnnb_db.db) and C(ovnsb_db.db).
  returned: success
  type: str
removed:
  description: The names of the backups that went.
  returned: success
  type: list
  elements: str
"""

from ansible_collections.overlay.ovn.plugins.module_utils.cluster.backup import BACKUP, run_database_backup
from ansible_collections.overlay.ovn.plugins.module_utils.run import Task, run_module

TASK = Task(BACKUP, run_database_backup)


def main() -> None:
    run_module(TASK)


if __name__ == "__main__":
    main()
