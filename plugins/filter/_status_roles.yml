# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: _status_roles
  short_description: List the roles that add health checks for a host (internal)
  version_added: 0.1.0
  description:
    - This filter is internal. The C(status) playbook uses it to check only the optional features that a host uses.
  author:
    - overlay.ovn contributors (@overlay-ovn)
  positional: name
  options:
    _input:
      description:
        - The C(hostvars) variable.
      type: dict
      required: true
    name:
      description:
        - The inventory name of the host.
      type: str
      required: true

EXAMPLES: |
  - name: Show the roles that report their status on this host
    ansible.builtin.debug:
      msg: "{{ hostvars | overlay.ovn._status_roles(inventory_hostname) }}"

RETURN:
  _value:
    description:
      - The role names, without the collection name.
    type: list
    elements: str
