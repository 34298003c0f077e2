# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: _bool
  short_description: (internal) Convert a variable to a boolean as a module option would
  version_added: 0.2.0
  description:
    - This filter is internal to the roles of this collection and may change without notice.
  author:
    - overlay.ovn contributors (@overlay-ovn)
  options:
    _input:
      description:
        - The value. An empty value is false, and an invalid value is an error.
      type: raw
      required: true
    variable:
      description:
        - The name of the variable, for the error message.
      type: str
      required: true
  positional: variable

EXAMPLES: |
  - name: Convert a variable to a boolean as a module option would
    ansible.builtin.debug:
      msg: "{{ ovn_tls | overlay.ovn._bool('ovn_tls') }}"

RETURN:
  _value:
    description:
      - The meaning of the value.
    type: bool
