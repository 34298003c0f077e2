#!/usr/bin/python
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: cluster_info
short_description: Get the database and RAFT cluster status of an OVN central host
version_added: 0.1.0
description:
  - Reports whether the host's northbound and southbound databases are standalone or members of a RAFT cluster, together with the leader,
    the members and any problems.
  - The module reads the database files and queries the daemons through their control sockets, like C(ovs-appctl). It therefore also works
    when a database server is stopped or the cluster has no leader.
author:
  - overlay.ovn contributors (@overlay-ovn)
extends_documentation_fragment:
  - overlay.ovn.attributes.info
  - overlay.ovn.attributes.central_group
  - overlay.ovn.central
options:
  configuration_only:
    description:
      - Return only RV(configuration). This does not contact the database servers and does not require root privileges.
    type: bool
    default: false
  rows:
    description:
      - Whether to check if standalone databases contain user data, see RV(databases[].has_rows). This reads the whole database files.
    type: bool
    default: false
  logs:
    description:
      - Whether to return the position of the last RAFT log entry of clustered databases in RV(databases[].log_end). This reads the whole
        database files.
    type: bool
    default: false
  peers:
    description:
      - IP addresses of other hosts. RV(sources) returns the local source addresses that this host uses to reach them.
    type: list
    elements: str
    default: []
  wait_for:
    description:
      - The condition to wait for, for up to O(wait_timeout) seconds.
      - V(leader) waits until the host's running RAFT members know their leader and have caught up with it. V(members) also waits for
        stopped members to start. V(all) also waits for standalone databases and ovn-northd.
    type: str
    choices: [leader, members, all]
    default: leader
  wait_timeout:
    description:
      - The maximum time to wait for the O(wait_for) condition, in seconds. A timeout does not fail the task, so check RV(ready).
    type: int
    default: 0
  options_file:
    description:
      - The file that contains the startup options of the OVN central daemons. Daemons started before it was last modified are returned in
        RV(behind).
    type: path
    default: /etc/default/ovn-central
  northd_options_file:
    description:
      - The file that contains the database endpoints of ovn-northd. If it was modified after ovn-northd started, the daemon is returned in
        RV(behind).
    type: path
    default: /etc/ovn/ovn-northd-db-params.conf
  certificate_folder:
    description:
      - The directory in which M(overlay.ovn.pki_certificate) stores the certificate of the central daemons. It is used for RV(behind) and
        RV(has_certificate).
    type: path
    default: /etc/ovn/pki/central
notes:
  - Run the module on the central host that you want to inspect, as a user with access to the control sockets.
seealso:
  - module: overlay.ovn.cluster_member
"""

EXAMPLES = r"""
- name: Get the status of the OVN databases
  overlay.ovn.cluster_info:
  register: here

- name: Fail if the databases have problems
  ansible.builtin.assert:
    that: here.findings | length == 0
    fail_msg: "{{ here.findings | join('; ') }}"
"""

RETURN = r"""
configuration:
  description: How the central host is configured. With O(configuration_only=true), no other value is returned.
  returned: success
  type: dict
  contains:
    transport:
      description:
        - V(tls) for TLS with certificates of the P(overlay.ovn.pki#role) role, V(tcp) for plain TCP, or V(custom) if C(ovn_central_options)
          disables both default listeners. Null if the host is not configured.
        - Read from O(options_file). If its default path does not exist, C(/etc/sysconfig/ovn-northd) is read instead.
      type: str
    interrupted_restore:
      description: The name of the backup that an interrupted run of the C(central_restore) playbook was restoring, or null.
      type: str
    root:
      description: Whether the module ran as root.
      type: bool
databases:
  description: The status of the northbound and southbound databases.
  returned: success
  type: list
  elements: dict
  contains:
    name:
      description: The name of the database, V(OVN_Northbound) or V(OVN_Southbound).
      type: str
    model:
      description: The type of the database file, which is V(absent), V(standalone), V(clustered), or V(damaged) if the file cannot be read.
      type: str
    has_rows:
      description: Whether a standalone database contains data beyond the rows that the daemons create automatically. Null without O(rows).
      type: bool
    spoilt:
      description:
        - Whether a corrupt RAFT log prevents the server from starting, because entries are missing or committed entries are truncated.
      type: bool
    running:
      description: Whether the database server is running.
      type: bool
    cluster_id:
      description: The RAFT cluster ID. Empty if the database is standalone or has not joined its cluster yet.
      type: str
    server_id:
      description: The RAFT server ID of this member.
      type: str
    address:
      description: The RAFT address at which other cluster members reach this server.
      type: str
      sample: tcp:198.18.0.11:6643
    status:
      description:
        - The membership status, which is V(cluster member) or the reason why the server is not a member. Null if the server is stopped or
          standalone.
      type: str
    role:
      description: The RAFT role of the server, which is V(leader), V(follower) or V(candidate).
      type: str
    term:
      description: The current RAFT term, which increases with each leader election.
      type: int
    leader:
      description: The first four characters of the RAFT leader's server ID. Empty if there is no leader.
      type: str
    election_timer:
      description: The RAFT election timeout, in milliseconds. Members start an election if the leader is silent for this long.
      type: int
    index:
      description: The index of the last RAFT log entry. A new cluster uses its creation time in milliseconds as the initial index.
      type: int
    log_length:
      description: The number of RAFT log entries since the last compaction.
      type: int
    unapplied:
      description: The number of RAFT log entries that are not yet applied to the database.
      type: int
    log_end:
      description: The C(term) and C(index) of the last RAFT log entry in the database file. Null without O(logs).
      type: dict
    file_size:
      description: The size of the database file, in bytes.
      type: int
    clients:
      description: The number of clients connected to the database server.
      type: int
    storage:
      description: The storage status, which is V(ok) or the error that prevents the server from writing.
      type: str
    servers:
      description:
        - The members of the RAFT cluster, each with C(id) (the first four characters), C(address), and whether this server is C(connected)
          to the member. The leader also reports each member's C(lag) in log entries.
      type: list
      elements: dict
    remotes:
      description: The listeners set in the server's startup options. A V(db:) item refers to listeners that are configured in the database.
      type: list
      elements: str
      sample: ["db:OVN_Southbound,SB_Global,connections", "ptcp:6642:198.18.0.11", "punix:/var/run/ovn/ovnsb_db.sock"]
    connections:
      description:
        - The listeners configured in the database's C(Connection) table, see M(overlay.ovn.nb_connection) and M(overlay.ovn.sb_connection).
      type: list
      elements: dict
      sample: [{target: "pssl:6642:198.18.0.11", role: ovn-controller, inactivity_probe: 60000, owner: overlay.ovn.central}]
    schema_version:
      description: The schema version of the running database. Empty if the server is stopped or has not joined its cluster yet.
      type: str
      sample: 20.41.0
    installed_schema_version:
      description: The schema version of the installed OVN packages. A clustered database keeps its current schema until it is converted.
      type: str
      sample: 20.41.0
northd:
  description:
    - The state of ovn-northd, which is V(active), V(standby), V(paused), or V(busy) if it does not respond in time. Null if it is not
      running.
  returned: success
  type: str
ready:
  description: Whether ovn-northd and both database servers are running, and each clustered database is a working RAFT member.
  returned: success
  type: bool
guarded:
  description:
    - Whether the firewall rules that the P(overlay.ovn.central#role) role creates for the cluster are loaded. Null if the role has not
      created any.
  returned: success
  type: bool
has_certificate:
  description: Whether O(certificate_folder) contains a certificate.
  returned: success
  type: bool
admitted:
  description: The source addresses that the cluster's firewall rules allow. Empty if the rules are not loaded.
  returned: success
  type: list
  elements: str
sources:
  description: The local source addresses that this host uses to connect to O(peers).
  returned: success
  type: list
  elements: str
behind:
  description:
    - The daemons that need a restart because their options changed or a CA was retired after they started. Each item is V(ovn-northd) or a
      database name.
  returned: success
  type: list
  elements: str
  sample: []
findings:
  description: One message for each database or cluster problem. Empty if there are no problems.
  returned: success
  type: list
  elements: str
  sample: ["OVN_Southbound: no connection to the server 3796 at tcp:198.18.0.13:6644"]
"""

from ansible_collections.overlay.ovn.plugins.module_utils.cluster.info import ARGUMENTS, run_cluster_info
from ansible_collections.overlay.ovn.plugins.module_utils.run import Task, run_module

TASK = Task(ARGUMENTS, run_cluster_info)


def main() -> None:
    run_module(TASK)


if __name__ == "__main__":
    main()
