# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: _checks
  short_description: Convert module arguments to checks for the survey module (internal)
  version_added: 0.1.0
  description:
    - This filter is internal to the roles of this collection and may change without notice.
  author:
    - overlay.ovn contributors (@overlay-ovn)
  positional: kind
  options:
    _input:
      description:
        - The arguments of each check. Keyword arguments of the filter are added to every item.
      type: list
      required: true
    kind:
      description:
        - The type of check, such as C(ovs_bridge).
      type: str
      required: true

EXAMPLES: |
  - name: Convert module arguments to checks for the survey module
    ansible.builtin.debug:
      msg: "{{ ovn_ovs_bridges | overlay.ovn._checks('ovs_bridge') }}"

RETURN:
  _value:
    description:
      - Items for the option C(checks) of M(overlay.ovn.survey).
    type: list
