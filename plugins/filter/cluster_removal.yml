# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: cluster_removal
  short_description: (internal) Plan the removal of hosts from the RAFT clusters
  version_added: 0.1.0
  description:
    - Determines which RAFT members the C(central_remove) playbook removes, and in which order.
    - This filter is internal to the roles and playbooks of this collection. Existing playbooks that use it keep working.
  author:
    - overlay.ovn contributors (@overlay-ovn)
  positional: addresses, asked
  options:
    _input:
      description:
        - The results of a loop of M(overlay.ovn.cluster_info) over all central hosts.
      type: list
      elements: dict
      required: true
    addresses:
      description:
        - IP addresses of the central hosts, by host name.
      type: dict
      required: true
    asked:
      description:
        - Inventory names of the hosts to remove, or IP addresses for hosts that are no longer in the inventory.
      type: list
      elements: str
      required: true

EXAMPLES: |
  - name: Plan the removal of hosts from the RAFT clusters
    ansible.builtin.debug:
      msg: "{{ cluster_info.results | overlay.ovn.cluster_removal(addresses, ['host3']) }}"

RETURN:
  _value:
    description:
      - C(faults) is an error message, or an empty string if there are no errors.
      - C(hosts) lists the central hosts to remove, and C(answering) those that are reachable.
      - C(steps) lists the options for M(overlay.ovn.cluster_member) in execution order, each with the host on which to run the module
        (C(member)).
    type: dict
