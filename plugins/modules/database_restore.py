#!/usr/bin/python
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: database_restore
short_description: Restore an OVN database from a backup
version_added: 0.1.0
description:
  - Verifies that a backup is intact and matches the database name, then installs it as the host's standalone database.
  - Unlike C(ovsdb-client restore), the module preserves row UUIDs, so datapaths and flows are not recreated.
  - The previous database file is saved next to the new one. Start the database server without cluster options afterwards.
  - The C(central_restore) playbook performs the complete restore procedure, including for a RAFT cluster.
author:
  - overlay.ovn contributors (@overlay-ovn)
extends_documentation_fragment:
  - overlay.ovn.attributes
  - overlay.ovn.attributes.central_group
  - overlay.ovn.central
options:
  name:
    description:
      - The name of the database to restore.
    type: str
    choices: [OVN_Northbound, OVN_Southbound]
    required: true
  src:
    description:
      - The path of the backup file on the central host.
    type: path
    required: true
  convert:
    description:
      - Whether to convert a backup whose schema differs from that of the installed OVN packages. Data that the installed schema does not
        support is lost.
    type: bool
    default: false
  preview:
    description:
      - Whether to only show what a restore would change. The module compares the backup with the running database, returns the differences
        in RV(preview), and restores nothing.
    type: bool
    default: false
  force:
    description:
      - Allow the module to stop a running database server and to replace the database file of a RAFT cluster member.
    type: bool
    default: false
attributes:
  diff_mode:
    details:
      - The diff is a one-sentence description of the change.
notes:
  - Run the module on a central host, as a user with write access to the database files.
seealso:
  - module: overlay.ovn.database_backup
"""

EXAMPLES = r"""
- name: Restore the northbound database from a backup
  overlay.ovn.database_restore:
    name: OVN_Northbound
    src: /var/backups/ovn/before-upgrade/ovnnb_db.db
"""

RETURN = r"""
preview:
  description:
    - A summary of the database rows that the restore would delete, recreate or revert. Each line covers one table and one action, and names
      up to ten rows.
    - In the southbound database, only the list of chassis is compared.
  returned: when O(preview=true)
  type: list
  elements: str
  sample: ["OVN_Northbound Logical_Switch: 1 to delete (web)"]
tls:
  description: Whether the database in the backup is configured to accept TLS connections.
  returned: when O(preview=true)
  type: bool
backup:
  description: The path of the saved copy of the previous database file. Null if there was no previous file.
  returned: success
  type: str
"""

from ansible_collections.overlay.ovn.plugins.module_utils.cluster.backup import RESTORE, run_database_restore
from ansible_collections.overlay.ovn.plugins.module_utils.run import Task, run_module

TASK = Task(RESTORE, run_database_restore)


def main() -> None:
    run_module(TASK)


if __name__ == "__main__":
    main()
