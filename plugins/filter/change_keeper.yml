# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: change_keeper
  short_description: (internal) Find the host that stores an undo record
  version_added: 0.1.0
  description:
    - Finds a central host whose undo history contains the change that C(ovn_undo) selects.
    - This filter is internal to the roles and playbooks of this collection. Existing playbooks that use it keep working.
  author:
    - overlay.ovn contributors (@overlay-ovn)
  positional: hosts, asked
  options:
    _input:
      description:
        - The variables of all hosts, C(hostvars).
      type: dict
      required: true
    hosts:
      description:
        - Inventory names of the reachable central hosts.
      type: list
      elements: str
      required: true
    asked:
      description:
        - Name of the undo record, or V(last) for the latest change.
      type: str
      required: true

EXAMPLES: |
  - name: Find the host that stores an undo record
    ansible.builtin.debug:
      msg: "{{ hostvars | overlay.ovn.change_keeper(ansible_play_hosts, 'last') }}"

RETURN:
  _value:
    description:
      - Inventory name of the host, or null if no host has the undo record.
    type: str
