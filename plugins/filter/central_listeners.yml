# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: central_listeners
  short_description: (internal) List the databases for which ovn-ctl opens a listener
  version_added: 0.1.0
  description:
    - Returns the northbound and southbound databases, omitting any whose default listener the C(ovn-ctl) options disable.
    - This filter is internal to the roles and playbooks of this collection. Existing playbooks that use it keep working.
  author:
    - overlay.ovn contributors (@overlay-ovn)
  options:
    _input:
      description:
        - The C(ovn-ctl) options from C(ovn_central_options).
      type: list
      elements: str
      required: true

EXAMPLES: |
  - name: List the databases for which ovn-ctl opens a listener
    ansible.builtin.debug:
      msg: "{{ ovn_central_options | overlay.ovn.central_listeners }}"

RETURN:
  _value:
    description:
      - The C(key), C(name), C(port) and systemd C(unit) of each listening database.
    type: list
    elements: dict
