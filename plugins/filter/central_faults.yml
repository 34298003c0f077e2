# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: central_faults
  short_description: see what is wrong with options of ovn-ctl
  version_added: 0.1.0
  description:
    - Whether options would keep the databases from starting, or from being found.
    - The roles of this collection use it, see P(overlay.ovn.central#role).
  author:
    - overlay.ovn contributors (@overlay-ovn)
  positional: address, tls
  options:
    _input:
      description:
        - The options, as C(ovn_central_options) of the role.
      type: list
      elements: str
      required: true
    address:
      description:
        - The address that the databases listen on.
      type: str
      required: true
    tls:
      description:
        - Whether the databases speak TLS.
      type: bool
      default: false

EXAMPLES: |
  - name: Show it
    ansible.builtin.debug:
      msg: "{{ ovn_central_options | overlay.ovn.central_faults('198.18.0.11') }}"

RETURN:
  _value:
    description:
      - What is wrong.
    type: list
    elements: str
