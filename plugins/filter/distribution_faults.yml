# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: distribution_faults
  short_description: (internal) Check that hosts run a supported distribution
  version_added: 0.1.0
  description:
    - Finds the hosts for which the roles need package or service names but have none.
    - This filter is internal to the roles and playbooks of this collection. Existing playbooks that use it keep working.
  author:
    - overlay.ovn contributors (@overlay-ovn)
  positional: hosts, central, known
  options:
    _input:
      description:
        - The variables of all hosts, C(hostvars).
      type: dict
      required: true
    hosts:
      description:
        - Inventory names of the hosts to check.
      type: list
      elements: str
      required: true
    central:
      description:
        - Inventory names of the central hosts.
      type: list
      elements: str
      required: true
    known:
      description:
        - Names of the supported distribution families.
      type: list
      elements: str
      required: true

EXAMPLES: |
  - name: Check that hosts run a supported distribution
    ansible.builtin.debug:
      msg: "{{ hostvars | overlay.ovn.distribution_faults(ansible_play_hosts, groups.ovn_central, ['Debian']) }}"

RETURN:
  _value:
    description:
      - A message that lists all validation errors, or an empty string if there are none.
    type: str
