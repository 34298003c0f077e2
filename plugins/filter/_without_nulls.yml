# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: _without_nulls
  short_description: Remove the null values from a dictionary (internal)
  version_added: 0.1.0
  description:
    - This filter is internal to the roles of this collection and may change without notice.
  author:
    - overlay.ovn contributors (@overlay-ovn)
  options:
    _input:
      description:
        - The arguments of a module.
      type: dict
      required: true

EXAMPLES: |
  - name: Remove the null values from a dictionary
    ansible.builtin.debug:
      msg: "{{ arguments | overlay.ovn._without_nulls }}"

RETURN:
  _value:
    description:
      - The dictionary without the keys whose value is null.
    type: dict
