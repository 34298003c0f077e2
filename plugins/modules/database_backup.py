#!/usr/bin/python
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: database_backup
short_description: Back up the OVN northbound and southbound databases
version_added: 0.1.0
description:
  - Creates an online backup of both OVN databases in a new directory. The backup consists of standalone database files that include the
    schemas and row UUIDs.
  - The module reads the servers' files, so the servers keep answering. Only if a file is lost or corrupt does it run C(ovsdb-client backup),
    which stalls a large database for seconds.
  - You can back up a RAFT cluster on any working member. The task fails on a member that is disconnected from its cluster.
  - The module verifies both files before it gives the backup its final name and deletes older backups.
author:
  - overlay.ovn contributors (@overlay-ovn)
extends_documentation_fragment:
  - overlay.ovn.attributes
  - overlay.ovn.attributes.central_group
  - overlay.ovn.central
options:
  folder:
    description:
      - The directory on the central host that holds the backups. Each backup is a subdirectory.
    type: path
    default: /var/backups/ovn
  name:
    description:
      - The name of the backup. The default is a UTC timestamp, such as V(20260101T120000Z).
    type: str
  keep:
    description:
      - The number of backups to keep. Older backups are deleted. Only backups that are named with a timestamp (the default) are counted or
        deleted. Those of M(overlay.ovn.backup_timer) are not.
    type: int
    default: 14
  interconnect:
    description:
      - Whether to back up the two interconnection databases instead of the northbound and southbound databases. Use a separate O(folder).
    type: bool
    default: false
  compact:
    description:
      - Whether to compact the live database files after the backup, which discards their transaction logs. A RAFT leader transfers
        leadership before it compacts.
    type: bool
    default: false
  timeout:
    description:
      - The maximum time to wait for a database server, in seconds.
    type: int
    default: 300
attributes:
  diff_mode:
    details:
      - The diff lists the backup directories that are created and deleted.
  idempotent:
    details:
      - An existing backup with the same O(name) is not overwritten. Without O(name), every run creates a new backup.
notes:
  - Run the module on a central host, as a user with access to the database sockets.
seealso:
  - module: overlay.ovn.database_restore
"""

EXAMPLES = r"""
- name: Back up the databases before an upgrade
  overlay.ovn.database_backup:
    name: before-upgrade
"""

RETURN = r"""
path:
  description: The directory of the backup, which contains C(ovnnb_db.db) and C(ovnsb_db.db).
  returned: success
  type: str
removed:
  description: The names of the old backups that were deleted.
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
