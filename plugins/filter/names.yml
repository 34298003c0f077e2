# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: names
  short_description: (internal) Convert a string or list to a list of names
  version_added: 0.1.0
  description:
    - Splits a value from the command line or an AWX survey into names, trimming whitespace and dropping empty items.
    - This filter is internal to the roles and playbooks of this collection. Existing playbooks that use it keep working.
  author:
    - overlay.ovn contributors (@overlay-ovn)
  options:
    _input:
      description:
        - Names as a list, or as a string separated by commas or newlines.
      type: raw
      required: true

EXAMPLES: |
  - name: Convert a string or list to a list of names
    ansible.builtin.debug:
      msg: "{{ 'host1, host2' | overlay.ovn.names }}"

RETURN:
  _value:
    description:
      - The trimmed, non-empty names.
    type: list
    elements: str
