# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: cluster_plan
  short_description: (internal) Plan the RAFT cluster membership of the central hosts
  version_added: 0.1.0
  description:
    - Determines which central host bootstraps the RAFT clusters and which hosts join them.
    - This filter is internal to the roles and playbooks of this collection. Existing playbooks that use it keep working.
  author:
    - overlay.ovn contributors (@overlay-ovn)
  positional: addresses, running, tls, probe
  options:
    _input:
      description:
        - The results of a loop of M(overlay.ovn.cluster_info) over all central hosts. The module must run with
          O(overlay.ovn.cluster_info#module:rows=true).
      type: list
      elements: dict
      required: true
    addresses:
      description:
        - IP addresses of the central hosts, by host name.
      type: dict
      required: true
    running:
      description:
        - Inventory names of the hosts that the run may modify. Other central hosts are only inspected.
      type: list
      elements: str
      required: true
    tls:
      description:
        - Whether the OVN databases use TLS.
      type: bool
      default: false
    probe:
      description:
        - Inactivity probe interval of the database listeners, in milliseconds.
      type: int
      default: 60000
    rbac:
      description:
        - Whether the southbound TLS listener for chassis enforces role-based access control.
      type: bool
      default: true
    keep_transport:
      description:
        - Whether it is an error if O(tls) differs from the configured transport of the central hosts.
      type: bool
      default: false

EXAMPLES: |
  - name: Plan the RAFT cluster membership of the central hosts
    ansible.builtin.debug:
      msg: "{{ cluster_info.results | overlay.ovn.cluster_plan(addresses, ansible_play_hosts) }}"

RETURN:
  _value:
    description:
      - C(faults) is an error message, or an empty string if there are no errors.
      - C(steps) lists, per host, the options for M(overlay.ovn.cluster_member), the C(action) to perform and the stale members to remove
        (C(ghosts)). C(moves) is true if there are any steps.
      - C(restarts) lists the hosts whose options changed, and C(rejoins) those whose RAFT transport changed, followers first. C(failing)
        lists the hosts that are not working cluster members.
      - C(listeners) contains the C(Connection) rows to change. C(serving) is true if clients can already connect with the desired settings.
      - C(sources) lists the source addresses of the connections between central hosts.
    type: dict
