# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: texts_for_lists
  short_description: (internal) Find resource lists that were passed as strings
  version_added: 0.1.0
  description:
    - Detects list variables that hold a string, as happens with C(-e ovn_networks=...) or an AWX survey answer. The playbooks reject such
      values.
    - This filter is internal to the roles and playbooks of this collection. Existing playbooks that use it keep working.
  author:
    - overlay.ovn contributors (@overlay-ovn)
  positional: host
  options:
    _input:
      description:
        - The variables of all hosts, C(hostvars).
      type: dict
      required: true
    host:
      description:
        - Inventory name of the host whose variables are checked.
      type: str
      required: true

EXAMPLES: |
  - name: Verify that no resource list is a string
    ansible.builtin.assert:
      that: hostvars | overlay.ovn.texts_for_lists(inventory_hostname) | length == 0

RETURN:
  _value:
    description:
      - The names of the list variables that hold a string.
    type: list
    elements: str
