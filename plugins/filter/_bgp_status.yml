# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: _bgp_status
  short_description: Report the state of BGP on a host (internal)
  version_added: 0.1.0
  description:
    - Lists the BGP sessions and problems for the C(status) playbook.
    - This filter is internal to the roles of this collection and can change in any release.
  author:
    - overlay.ovn contributors (@overlay-ovn)
  options:
    _input:
      description:
        - A result of M(overlay.ovn.bgp_speaker) in check mode.
      type: dict
      required: true

EXAMPLES: |
  - name: Report the state of BGP on a host
    ansible.builtin.debug:
      msg: "{{ speaker | overlay.ovn._bgp_status }}"

RETURN:
  _value:
    description:
      - A dictionary with the lists C(lines) and C(findings).
    type: dict
