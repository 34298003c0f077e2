# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: chassis_left
  short_description: (internal) List the registered chassis that a run will not reconfigure
  version_added: 0.1.0
  description:
    - Finds the chassis that would miss a change of the database endpoints. Remote chassis from OVN interconnection are ignored, because
      they use another database.
    - This filter is internal to the roles and playbooks of this collection. Existing playbooks that use it keep working.
  author:
    - overlay.ovn contributors (@overlay-ovn)
  positional: identities, told
  options:
    _input:
      description:
        - The C(chassis) return value of M(overlay.ovn.chassis_membership_info).
      type: list
      elements: dict
      required: true
    identities:
      description:
        - The host name, system ID and tunnel addresses of each chassis, as returned by P(overlay.ovn.chassis_identities#filter).
      type: list
      elements: dict
      required: true
    told:
      description:
        - Inventory names of the hosts that the run reconfigures if they are reachable.
      type: list
      elements: str
      required: true

EXAMPLES: |
  - name: Read the registered chassis
    overlay.ovn.chassis_membership_info:
    register: connected

  - name: List the registered chassis that a run will not reconfigure
    ansible.builtin.debug:
      msg: "{{ connected.chassis | overlay.ovn.chassis_left(identities, ansible_play_hosts_all) }}"
    vars:
      identities: "{{ hostvars | overlay.ovn.chassis_identities(groups.ovn_chassis, ansible_play_hosts) }}"

RETURN:
  _value:
    description:
      - The names of the chassis that are not reconfigured, each with the reason in parentheses.
    type: list
    elements: str
