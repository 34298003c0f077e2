#!/usr/bin/python
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: cluster_member
short_description: Manage the RAFT cluster membership of an OVN database
version_added: 0.1.0
description:
  - Bootstraps a RAFT cluster from the host's northbound or southbound database, joins an existing cluster, or removes a member.
  - To bootstrap or join a cluster, the module stops the database server and saves the previous database file next to the new one. Start the
    server with the cluster's options afterwards.
  - With O(state=present), a database that is already a cluster member is not changed, unless you set O(update_election_timer).
  - The P(overlay.ovn.central#role) role uses this module and decides automatically which hosts bootstrap or join the cluster.
author:
  - overlay.ovn contributors (@overlay-ovn)
extends_documentation_fragment:
  - overlay.ovn.attributes
  - overlay.ovn.attributes.central_group
  - overlay.ovn.central
options:
  name:
    description:
      - The name of the OVN database, northbound or southbound, whose RAFT cluster the task manages.
    type: str
    choices:
      - OVN_Northbound
      - OVN_Southbound
      - OVN_IC_Northbound
      - OVN_IC_Southbound
    required: true
  address:
    description:
      - The RAFT address at which other cluster members reach this server, such as V(tcp:198.18.0.12:6643). Required with O(state=present).
    type: str
  remotes:
    description:
      - The RAFT addresses of existing members of the cluster to join.
      - To create a new cluster, leave the list empty. The new cluster starts with the data of the host's standalone database.
    type: list
    elements: str
    default: []
  cluster_id:
    description:
      - The ID of the RAFT cluster that the host should belong to. The task fails if the actual cluster has a different ID.
    type: str
  discard:
    description:
      - Lets a host that was removed from the RAFT cluster join again. Set the option to the host's old RAFT server ID. If the local
        database file still has this ID, the module replaces the file, and the host rejoins as a new member.
    type: str
  election_timer:
    description:
      - The RAFT election timeout of a new cluster, in milliseconds. Members start an election if the leader is silent for this long.
      - To apply it to an existing cluster too, set O(update_election_timer).
    type: int
    default: 4000
  update_election_timer:
    description:
      - Whether O(state=present) raises or lowers the timer of a running cluster to O(election_timer). No server restarts.
      - Run the task on the leader. A follower only waits up to 30 seconds for the new value.
    type: bool
    default: false
    version_added: 0.4.0
  state:
    description:
      - The desired RAFT cluster membership.
      - V(present) makes the host's database a cluster member.
      - V(absent) removes the member O(server_id) from the cluster. This works for any member, including one whose host has failed.
      - V(left) makes the local server leave its cluster, stops the server, and moves its database file to a backup.
      - V(standalone) stops the local server and converts its database to a standalone database with the same contents. Start the server
        without cluster options afterwards.
    type: str
    choices:
      - present
      - absent
      - left
      - standalone
    default: present
  server_id:
    description:
      - The RAFT server ID of the cluster member that O(state=absent) removes. Use the full ID or its first four characters.
      - The module waits until the member is removed, which requires the cluster to have a quorum.
    type: str
  force:
    description:
      - Whether to skip the safety checks when the host leaves the cluster.
      - With O(state=left), the module moves the database file to a backup regardless of its contents, and does not notify the other
        members.
      - With O(state=standalone), the module converts the database even if the cluster has other members or the local server is stopped.
    type: bool
    default: false
attributes:
  diff_mode:
    details:
      - The diff is a one-sentence description of the change.
notes:
  - Run the module on a central host, as a user with write access to the database files.
seealso:
  - module: overlay.ovn.cluster_info
"""

EXAMPLES = r"""
- name: Join an existing northbound RAFT cluster
  overlay.ovn.cluster_member:
    name: OVN_Northbound
    address: tcp:198.18.0.12:6643
    remotes:
      - tcp:198.18.0.11:6643

- name: Remove a failed member from the cluster
  overlay.ovn.cluster_member:
    name: OVN_Northbound
    server_id: "3796"
    state: absent
"""

RETURN = r"""
backup:
  description: The path of the saved copy of the previous database file. Null if there was no previous file.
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
