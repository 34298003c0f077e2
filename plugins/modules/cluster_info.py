#!/usr/bin/python
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: cluster_info
short_description: Look at the databases of a central host, and at the clusters they are in
version_added: 0.1.0
description:
  - Says of the northbound and the southbound database of a host whether they stand alone or are members of a cluster, who leads it, which
    servers it counts, and what is wrong.
  - It reads the files of the databases and asks the daemons over their control sockets, as C(ovs-appctl) does. So it also tells of
    databases whose server does not run, or whose cluster has lost its leader.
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
      - Whether to look if databases that stand alone have rows, for which their whole files are read.
    type: bool
    default: false
  logs:
    description:
      - Whether to look where the logs of members end, for which their whole files are read.
    type: bool
    default: false
  peers:
    description:
      - Addresses of other hosts, for RV(sources).
    type: list
    elements: str
    default: []
  wait_for:
    description:
      - V(leader) waits until the members that run know their leader, and have caught up with it. V(members) also waits for members to
        start. V(all) waits for databases that stand alone, and for ovn-northd, too.
    type: str
    choices: [leader, members, all]
    default: leader
  wait_timeout:
    description:
      - How many seconds to wait at most. The module does not fail when they are over, see RV(ready).
    type: int
    default: 0
  options_file:
    description:
      - Where the daemons' options are, for RV(behind).
    type: path
    default: /etc/default/ovn-central
  northd_options_file:
    description:
      - Where the databases of ovn-northd are, for RV(behind).
    type: path
    default: /etc/ovn/ovn-northd-db-params.conf
  certificate_folder:
    description:
      - The O(overlay.ovn.pki_certificate#module:folder) of the daemons, for RV(behind) and RV(has_certificate).
    type: path
    default: /etc/ovn/pki/central
notes:
  - The module runs on the central host that it looks at, as a user who may open the control sockets.
seealso:
  - module: overlay.ovn.cluster_member
"""

EXAMPLES = r"""
- name: Look at the databases
  overlay.ovn.cluster_info:
  register: here

- name: Fail when something is wrong with them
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
  description: The northbound and the southbound database.
  returned: success
  type: list
  elements: dict
  contains:
    name:
      description: V(OVN_Northbound) or V(OVN_Southbound).
      type: str
    model:
      description: What its file is, V(absent), V(standalone), V(clustered), or V(damaged) where it cannot be read.
      type: str
    has_rows:
      description: Whether a standalone database holds more than the daemons put there by themselves. Null without O(rows).
      type: bool
    spoilt:
      description: Whether the server cannot start, as the log in its file lacks entries, or takes back what was committed.
      type: bool
    running:
      description: Whether its server runs.
      type: bool
    cluster_id:
      description: The cluster. Empty for a database that stands alone, or has not joined yet.
      type: str
    server_id:
      description: The server's own id in the cluster.
      type: str
    address:
      description: Where the other servers of the cluster reach it.
      type: str
      sample: tcp:198.18.0.11:6643
    status:
      description: V(cluster member), or what keeps the server from being one. Null where the server does not run or is in no cluster.
      type: str
    role:
      description: V(leader), V(follower) or V(candidate).
      type: str
    term:
      description: How many times a leader was to be elected.
      type: int
    leader:
      description: The first four digits of the leader's id. Empty while there is none.
      type: str
    election_timer:
      description: After how many milliseconds without a word from the leader another one is elected.
      type: int
    index:
      description: The number of the last entry of its log. A new cluster begins with the time in milliseconds.
      type: int
    log_length:
      description: How many entries the log has since it was last compacted.
      type: int
    unapplied:
      description: How many of them are not in the rows yet.
      type: int
    log_end:
      description: The C(term) and C(index) of the last entry in the file of a member. Null without O(logs).
      type: dict
    file_size:
      description: The size of its file, in bytes.
      type: int
    clients:
      description: How many clients are connected.
      type: int
    storage:
      description: V(ok), or why the server cannot write.
      type: str
    servers:
      description: The servers that the cluster counts, with the first four digits of their C(id), their C(address), and whether this one is
        C(connected) to them. The leader also knows their C(lag), in entries of the log.
      type: list
      elements: dict
    remotes:
      description: Where the server was told to listen by its options. V(db:) stands for the rows that say more.
      type: list
      elements: str
      sample: ["db:OVN_Southbound,SB_Global,connections", "ptcp:6642:198.18.0.11", "punix:/var/run/ovn/ovnsb_db.sock"]
    connections:
      description: The rows that V(db:) stands for, those of M(overlay.ovn.nb_connection) and M(overlay.ovn.sb_connection).
      type: list
      elements: dict
      sample: [{target: "pssl:6642:198.18.0.11", role: ovn-controller, inactivity_probe: 60000, owner: overlay.ovn.central}]
    schema_version:
      description: The version of the schema that the server has. Empty where it does not run, or has not joined its cluster yet.
      type: str
      sample: 20.41.0
    installed_schema_version:
      description: The version of the schema that the host's packages have. A cluster keeps its own until it is converted.
      type: str
      sample: 20.41.0
northd:
  description: V(active), V(standby), V(paused), or V(busy) where it does not answer in time. Null where ovn-northd does not run.
  returned: success
  type: str
ready:
  description: Whether both databases are served, as working members where they are in a cluster, and ovn-northd runs.
  returned: success
  type: bool
guarded:
  description: Whether the kernel has the rules with which the role P(overlay.ovn.central#role) guards a cluster. Null where it has written none.
  returned: success
  type: bool
has_certificate:
  description: Whether there is one in O(certificate_folder).
  returned: success
  type: bool
admitted:
  description: The addresses that the rules of RV(guarded) let in; none where these are not loaded.
  returned: success
  type: list
  elements: str
sources:
  description: The addresses from which this host connects to O(peers).
  returned: success
  type: list
  elements: str
behind:
  description:
    - The daemons that were started before their options were written, or an authority was retired. V(ovn-northd), or the name of a database.
  returned: success
  type: list
  elements: str
  sample: []
findings:
  description: What is wrong, in words. Empty when all is well.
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
