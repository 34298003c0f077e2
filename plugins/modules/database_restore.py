#!/usr/bin/python
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: database_restore
short_description: Put a backup in the place of a database
version_added: 0.1.0
description:
  - Checks that the backup is whole and of this database, and makes it the host's database, which stands alone then. Rows keep their UUIDs,
    so datapaths and flows stay, which C(restore) of ovsdb-client(1) would not do.
  - The file that was there stays beside the new one. The server is to be started afterwards, without the options of a cluster's member.
  - The playbook C(central_restore) does all of it, also for a cluster.
author:
  - overlay.ovn contributors (@overlay-ovn)
extends_documentation_fragment:
  - overlay.ovn.attributes
  - overlay.ovn.attributes.central_group
  - overlay.ovn.central
options:
  name:
    description:
      - The database.
    type: str
    choices: [OVN_Northbound, OVN_Southbound]
    required: true
  src:
    description:
      - The file of the backup, on the host.
    type: path
    required: true
  convert:
    description:
      - Whether a backup with another schema than the packages have is converted. What the new one has no place for is lost.
    type: bool
    default: false
  preview:
    description:
      - Compare the backup with the running database and return RV(preview), without restoring it.
    type: bool
    default: false
  force:
    description:
      - Whether a server that runs is ended, and the file of a cluster's member is replaced.
    type: bool
    default: false
attributes:
  diff_mode:
    details:
      - It says in a sentence what changes.
notes:
  - The module runs on a central host, as a user who may write its databases.
seealso:
  - module: overlay.ovn.database_backup
"""

EXAMPLES = r"""
- name: Back to before the upgrade
  overlay.ovn.database_restore:
    name: OVN_Northbound
    src: /var/backups/ovn/before-upgrade/ovnnb_db.db
"""

RETURN = r"""
preview:
  description:
    - The rows that the restore would delete, recreate or revert, as one line per table and action, with up to ten row names each.
    - In the southbound database, only the list of chassis is compared.
  returned: when O(preview=true)
  type: list
  elements: str
  sample: ["OVN_Northbound Logical_Switch: 1 to delete (web)"]
tls:
  description: Whether the backup contains a TLS listener.
  returned: when O(preview=true)
  type: bool
backup:
  description: The file that was there before. Null where there was none.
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
