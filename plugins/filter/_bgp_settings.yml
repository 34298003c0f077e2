# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: _bgp_settings
  short_description: Validate the BGP settings of a host (internal)
  version_added: 0.1.0
  description:
    - Converts the variables of the C(bgp) role to options of M(overlay.ovn.bgp_speaker).
    - This filter is internal to the roles of this collection and can change in any release.
  author:
    - overlay.ovn contributors (@overlay-ovn)
  positional: host
  options:
    _input:
      description:
        - The value of C(ovn_uplinks).
      type: list
      elements: dict
      required: true
    host:
      description:
        - The ASN, router ID, addresses and uplink parents of the host.
      type: dict
      required: true

EXAMPLES: |
  - name: Validate the BGP settings of a host
    ansible.builtin.debug:
      msg: "{{ (ovn_uplinks | overlay.ovn._bgp_settings({'asn': 65000, 'addresses': ['198.18.0.11']})).errors }}"

RETURN:
  _value:
    description:
      - The validation message in C(errors). If it is empty, the other keys are the module options, including passwords.
    type: dict
