# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: system_ids
  short_description: (internal) Map hosts to their chassis system IDs
  version_added: 0.1.0
  description:
    - Returns the C(ovn_system_id) of each host, falling back to its inventory name.
    - This filter is internal to the roles and playbooks of this collection. Existing playbooks that use it keep working.
  author:
    - overlay.ovn contributors (@overlay-ovn)
  positional: hosts
  options:
    _input:
      description:
        - The variables of all hosts, C(hostvars).
      type: dict
      required: true
    hosts:
      description:
        - Names of the hosts to look up. A name that is not in the inventory is used as the system ID.
      type: list
      elements: str
      required: true

EXAMPLES: |
  - name: Map hosts to their chassis system IDs
    ansible.builtin.debug:
      msg: "{{ hostvars | overlay.ovn.system_ids(groups.ovn_chassis) }}"

RETURN:
  _value:
    description:
      - The system IDs of the chassis, by host name.
    type: dict
