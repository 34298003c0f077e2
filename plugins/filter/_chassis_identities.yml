# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: _chassis_identities
  short_description: (internal) List the system ID and tunnel addresses of each chassis
  version_added: 2.0.0
  description:
    - Reads system IDs and tunnel addresses from host variables, falling back to host facts.
    - This filter is internal to the roles of this collection and may change without notice.
  author:
    - overlay.ovn contributors (@overlay-ovn)
  positional: hosts, running
  options:
    _input:
      description:
        - The variables of all hosts, C(hostvars).
      type: dict
      required: true
    hosts:
      description:
        - Inventory names of the chassis hosts.
      type: list
      elements: str
      required: true
    running:
      description:
        - Inventory names of the hosts in the current run.
      type: list
      elements: str
      default: []

EXAMPLES: |
  - name: List the system ID and tunnel addresses of each chassis
    ansible.builtin.debug:
      msg: "{{ hostvars | overlay.ovn._chassis_identities(groups.ovn_chassis, ansible_play_hosts) }}"

RETURN:
  _value:
    description:
      - The C(host), C(system_id) and C(encap_ips) of each chassis, and whether the chassis is in the current run (C(running)). C(encap_ips)
        is empty if the addresses are not known yet.
    type: list
    elements: dict
