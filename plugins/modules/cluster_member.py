#!/usr/bin/python
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: cluster_member
short_description: Make a database a member of a cluster
version_added: 0.1.0
description:
  - Founds a cluster with the northbound or the southbound database of a host, or lets the database join one.
  - Ends the server of the database for that, which is to be started afterwards, with options that name this cluster. The file that was
    there stays beside the new one.
  - A database that is a member already stays as it is.
  - The role P(overlay.ovn.central#role) finds out who is to do what, and uses this module.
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
    choices:
      - OVN_Northbound
      - OVN_Southbound
    required: true
  address:
    description:
      - Where the other servers of the cluster reach this one. Needed with O(state=present).
    type: str
  remotes:
    description:
      - Servers of the cluster to join.
      - Without them a new cluster is founded, with the rows of the database that stood alone here.
    type: list
    elements: str
    default: []
  cluster_id:
    description:
      - The cluster that is meant. Another one is refused.
    type: str
  discard:
    description:
      - The id of a server that its cluster no longer counts. If its file is here, the host joins anew.
    type: str
  election_timer:
    description:
      - For a new cluster, after how many milliseconds without a word from the leader another one is elected.
    type: int
    default: 4000
  state:
    description:
      - With V(present) the host's database becomes a member.
      - With V(absent) the cluster no longer counts the server O(server_id), which may be any of them, and whose host may be dead.
      - With V(left) this host's server leaves its cluster and ends, and its file is put aside.
      - With V(standalone) it ends, and its database stands alone, with the rows that it has. Start it without the options of a member then.
    type: str
    choices:
      - present
      - absent
      - left
      - standalone
    default: present
  server_id:
    description:
      - With O(state=absent), the server that the cluster is to count no longer, by its id or the first four digits of that.
      - The module waits until it is gone. For that, more than half of the servers must reach each other.
    type: str
  force:
    description:
      - With O(state=left), the file is put aside without a word to the cluster, whatever it holds.
      - With O(state=standalone), the cluster may have other servers, and this one need not run.
    type: bool
    default: false
attributes:
  diff_mode:
    details:
      - It says in a sentence what changes.
notes:
  - The module runs on a central host, as a user who may write its databases.
seealso:
  - module: overlay.ovn.cluster_info
"""

EXAMPLES = r"""
- name: Join the cluster of another host
  overlay.ovn.cluster_member:
    name: OVN_Northbound
    address: tcp:198.18.0.12:6643
    remotes:
      - tcp:198.18.0.11:6643

- name: Let the cluster forget a server whose disk is gone
  overlay.ovn.cluster_member:
    name: OVN_Northbound
    server_id: "3796"
    state: absent
"""

RETURN = r"""
backup:
  description: The file that was there before. Null where there was none.
  returned: success
  type: str
  sample: /var/lib/ovn/ovnnb_db.db.backup-20260101T120000
"""

from ansible_collections.overlay.ovn.plugins.module_utils.cluster.member import ARGUMENTS, RULES, run_cluster_member
from ansible_collections.overlay.ovn.plugins.module_utils.run import Task, run_module

TASK = Task(ARGUMENTS, run_cluster_member, RULES)


def main() -> None:
    run_module(TASK)


if __name__ == "__main__":
    main()
