# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: names
  short_description: read a list of names
  version_added: 0.1.0
  description:
    - Names as a survey or the command line gives them, without blanks and empty ones.
    - The roles of this collection use it.
  author:
    - overlay.ovn contributors (@overlay-ovn)
  options:
    _input:
      description:
        - A list, or a text with commas or lines.
      type: raw
      required: true

EXAMPLES: |
  - name: Show it
    ansible.builtin.debug:
      msg: "{{ 'host1, host2' | overlay.ovn.names }}"

RETURN:
  _value:
    description:
      - The names.
    type: list
    elements: str
