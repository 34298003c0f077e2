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
      - Whether to return only the host's OVN configuration (RV(configuration)) and skip the database status. The module then does not
        contact the database servers and does not require root privileges.
    type: bool
    default: false
  connection_address:
    description:
      - The IP address at which Ansible reaches the host. The module derives RV(configuration.address) from it.
    type: str
    version_added: 0.4.0
  rows:
    description:
      - Whether to check each standalone (non-clustered) database for user data, and return the result in RV(databases[].has_rows). The
        check reads the whole database file.
    type: bool
    default: false
  logs:
    description:
      - Whether to report how far the RAFT log of each clustered database has advanced, in RV(databases[].log_end). The module must read
        each database file in full to find the last log entry.
    type: bool
    default: false
  peers:
    description:
      - A list of remote IP addresses. For each one, the module returns in RV(sources) the local IP address that this host uses to reach it.
    type: list
    elements: str
    default: []
  wait_for:
    description:
      - The state that the host's database servers must reach before the module returns. The module waits for up to O(wait_timeout) seconds.
      - V(leader) waits until each running clustered server knows its RAFT leader and has caught up with it.
      - V(members) works like V(leader), and also waits for stopped clustered servers to start.
      - V(all) works like V(members), and also waits for standalone database servers and ovn-northd.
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
      - The file that contains the startup options of the OVN database servers and ovn-northd. If the file changed after a daemon started,
        the return value RV(behind) reports that the daemon needs a restart.
    type: path
    default: /etc/default/ovn-central
  northd_options_file:
    description:
      - The file that contains the database endpoints of ovn-northd. If the file changed after ovn-northd started, the return value
        RV(behind) reports that ovn-northd needs a restart.
    type: path
    default: /etc/ovn/ovn-northd-db-params.conf
  certificate_folder:
    description:
      - The directory in which M(overlay.ovn.pki_certificate) stores the certificate of the OVN database servers and ovn-northd. The module
        reads the directory to report whether a certificate exists (RV(has_certificate)) and whether a daemon needs a restart (RV(behind)).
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
  description:
    - Facts about the database host that are available without contacting its servers, such as whether clients connect with TLS. With
      O(configuration_only=true), no other value is returned.
  returned: success
  type: dict
  contains:
    address:
      description:
        - The address on which the databases listen by default. This is O(connection_address), unless the host lacks that address. Then it is
          the address already in use, or else the default IPv4 address.
      returned: if O(connection_address) is set
      type: str
      version_added: 0.4.0
    transport:
      description:
        - How clients connect to the databases on this host. Null if the host is not configured.
        - V(tls) means TLS with certificates from the P(overlay.ovn.pki#role) role, and V(tcp) means plain TCP. V(custom) means that the
          variable C(ovn_central_options) disables both default listeners.
        - The module reads this value from O(options_file). If the default file does not exist, the module reads
          C(/etc/sysconfig/ovn-northd) instead.
      type: str
    interrupted_restore:
      description: If the C(central_restore) playbook was interrupted, the name of the backup that it was restoring. Otherwise null.
      type: str
    members:
      description: The addresses of the RAFT members that ovn-northd connects to, in the configured order. IPv6 addresses are in brackets.
      type: list
      elements: str
      version_added: 0.3.0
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
      description:
        - Whether a standalone database contains data beyond the rows that the daemons create automatically. Null unless O(rows=true).
      type: bool
    spoilt:
      description:
        - Whether the RAFT log is corrupt, so that the database server cannot start. The log is corrupt if entries are missing or committed
          entries were truncated.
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
        - The RAFT membership status of the database server, which is V(cluster member) or the reason why the server is not a member. Null
          if the server is stopped or standalone.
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
      description: The C(term) and C(index) of the last RAFT log entry in the database file. Null unless O(logs=true).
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
        - The members of the RAFT cluster. Each item has C(id) (the first four characters of the server ID), C(address) and C(connected)
          (whether this server is connected to the member). On the leader, C(lag) is the number of log entries by which the member is
          behind.
      type: list
      elements: dict
    remotes:
      description:
        - The endpoints that the database server listens on, as set in its startup options. An item that begins with V(db:) tells the server
          to read further endpoints from the database.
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
northd_schema_version:
  description:
    - The southbound schema version for which the running ovn-northd was built, if it has not been able to write to that database.
    - Empty unless ovn-northd is active on this host, and the southbound database has another schema than the installed packages.
  returned: success
  type: str
  version_added: 0.6.0
ready:
  description: Whether ovn-northd and both database servers are running, and each clustered database is a working RAFT member.
  returned: success
  type: bool
guarded:
  description:
    - Whether the firewall rules that protect the database cluster are loaded. Null if the P(overlay.ovn.central#role) role has not created
      such rules.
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
  description: The local source addresses that this host uses to connect to the hosts listed in O(peers).
  returned: success
  type: list
  elements: str
behind:
  description:
    - The daemons that need a restart. A daemon is listed if its startup options changed, or a CA was removed from its trust list, after it
      started. Each item is V(ovn-northd) or a database name.
  returned: success
  type: list
  elements: str
  sample: []
checks:
  description: The database and cluster problems, each with the ID of the health check that found it.
  returned: success
  type: list
  elements: dict
  contains:
    id:
      description: The ID of the health check, such as V(database-down).
      type: str
    message:
      description: A description of the problem.
      type: str
    evaluated:
      description: V(false) if the module could not read the data that the check needs.
      type: bool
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
