# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: _extra_lists
  short_description: (internal) Merge ovn_extra into the resource lists of the inventory
  version_added: 2.0.0
  description:
    - Parses C(ovn_extra), which an AWX survey can supply as text, and merges its resources into lists such as C(ovn_networks).
    - This filter is internal to the roles of this collection and may change without notice.
  author:
    - overlay.ovn contributors (@overlay-ovn)
  positional: host, extra, only
  options:
    _input:
      description:
        - The variables of all hosts, C(hostvars).
      type: dict
      required: true
    host:
      description:
        - Inventory name of the host whose resource lists are extended.
      type: str
      required: true
    extra:
      description:
        - Additional resources by variable name, as a dictionary or a YAML string.
      type: raw
      required: true
    only:
      description:
        - Name of the only resource list to return. By default, all merged lists are returned.
      type: str

EXAMPLES: |
  - name: Merge ovn_extra into the resource lists of the inventory
    ansible.builtin.debug:
      msg: "{{ hostvars | overlay.ovn._extra_lists(inventory_hostname, 'ovn_networks: [{name: guests}]') }}"

RETURN:
  _value:
    description:
      - C(lists) contains the merged resource lists by variable name.
      - C(faults) is an error message, or an empty string if there are no errors.
    type: dict
