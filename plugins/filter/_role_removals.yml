# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: _role_removals
  short_description: Select the optional roles to remove from hosts (internal)
  version_added: 0.1.0
  description:
    - This filter is internal to the roles of this collection and may change without notice.
  author:
    - overlay.ovn contributors (@overlay-ovn)
  positional: hosts, keep_central, origin
  options:
    _input:
      description:
        - The variables of all hosts, C(hostvars).
      type: dict
      required: true
    hosts:
      description:
        - The inventory names of the hosts that stop being chassis.
      type: list
      elements: str
      required: true
    keep_central:
      description:
        - Whether the central hosts continue to run the OVN databases.
      type: bool
      required: true
    origin:
      description:
        - The C(ovn_origin) of the inventory whose roles are removed. By default, the roles of all inventories are removed.
      type: str

EXAMPLES: |
  - name: Select the optional roles to remove from hosts
    ansible.builtin.debug:
      msg: "{{ hostvars | overlay.ovn._role_removals(hosts, keep_central) }}"

RETURN:
  _value:
    description:
      - One item per role, with its C(name) and the hosts from which to C(remove) it.
    type: list
    elements: dict
