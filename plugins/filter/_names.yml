# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: _names
  short_description: (internal) Convert a string or list to a list of names
  version_added: 2.0.0
  description:
    - Splits a value from the command line or an AWX survey into names, trimming whitespace and dropping empty items.
    - This filter is internal to the roles of this collection and may change without notice.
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
      msg: "{{ 'host1, host2' | overlay.ovn._names }}"

RETURN:
  _value:
    description:
      - The trimmed, non-empty names.
    type: list
    elements: str
