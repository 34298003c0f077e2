# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: extra_lists
  short_description: add entries from a text to the lists of an inventory
  version_added: 0.1.0
  description:
    - That is how the playbooks understand C(ovn_extra), which the text area of a survey fills.
  author:
    - overlay.ovn contributors (@overlay-ovn)
  positional: host, extra, only
  options:
    _input:
      description:
        - The variables of all hosts.
      type: dict
      required: true
    host:
      description:
        - Whose lists are added to.
      type: str
      required: true
    extra:
      description:
        - Entries by the names of their lists, as a dictionary or as its YAML.
      type: raw
      required: true
    only:
      description:
        - The one list that is asked for, if not all.
      type: str

EXAMPLES: |
  - name: Show the networks with one more
    ansible.builtin.debug:
      msg: "{{ hostvars | overlay.ovn.extra_lists(inventory_hostname, 'ovn_networks: [{name: guests}]') }}"

RETURN:
  _value:
    description:
      - C(lists) by their names, and C(faults), a text that is empty where nothing is wrong.
    type: dict
