# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: _is_enabled
  short_description: Test whether a variable enables a feature (internal)
  version_added: 0.1.0
  description:
    - This filter is internal to the roles of this collection and may change without notice.
  author:
    - overlay.ovn contributors (@overlay-ovn)
  options:
    _input:
      description:
        - A name, a schedule or a boolean.
      type: raw
      required: true

EXAMPLES: |
  - name: Test whether a variable enables a feature
    ansible.builtin.debug:
      msg: "{{ ovn_interconnect_site | overlay.ovn._is_enabled }}"

RETURN:
  _value:
    description:
      - Whether the value is neither empty nor a spelling of V(false).
    type: bool
