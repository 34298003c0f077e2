# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: host_values
  short_description: (internal) Collect one key of a registered result from several hosts
  version_added: 0.1.0
  description:
    - Reads one key of a dictionary variable on each host, skipping the hosts on which the value is missing or empty.
    - This filter is internal to the roles and playbooks of this collection. Existing playbooks that use it keep working.
  author:
    - overlay.ovn contributors (@overlay-ovn)
  positional: hosts, variable, key
  options:
    _input:
      description:
        - The variables of all hosts, C(hostvars).
      type: dict
      required: true
    hosts:
      description:
        - Inventory names of the hosts to read.
      type: list
      elements: str
      required: true
    variable:
      description:
        - Name of the variable that holds the registered result.
      type: str
      required: true
    key:
      description:
        - Key to read from the registered result.
      type: str
      required: true

EXAMPLES: |
  - name: Collect one key of a registered result from several hosts
    ansible.builtin.debug:
      msg: "{{ hostvars | overlay.ovn.host_values(groups.ovn_chassis, 'result', 'stdout') }}"

RETURN:
  _value:
    description:
      - The non-empty values, by host name.
    type: dict
