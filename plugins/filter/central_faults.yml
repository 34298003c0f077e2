# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: central_faults
  short_description: (internal) Validate custom ovn-ctl options
  version_added: 0.1.0
  description:
    - Finds C(ovn-ctl) options that would prevent the databases from starting or clients from connecting.
    - This filter is internal to the roles and playbooks of this collection. Existing playbooks that use it keep working.
  author:
    - overlay.ovn contributors (@overlay-ovn)
  positional: address, tls
  options:
    _input:
      description:
        - The C(ovn-ctl) options from C(ovn_central_options).
      type: list
      elements: str
      required: true
    address:
      description:
        - IP address on which the OVN databases listen.
      type: str
      required: true
    tls:
      description:
        - Whether the OVN databases use TLS.
      type: bool
      default: false

EXAMPLES: |
  - name: Validate custom ovn-ctl options
    ansible.builtin.debug:
      msg: "{{ ovn_central_options | overlay.ovn.central_faults('198.18.0.11') }}"

RETURN:
  _value:
    description:
      - One error message per invalid option.
    type: list
    elements: str
