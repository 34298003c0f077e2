# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: central_arguments
  short_description: make the options of ovn-ctl
  version_added: 0.1.0
  description:
    - Where the databases of a central host listen, with which certificates, and whom they join.
    - The roles of this collection use it.
  author:
    - overlay.ovn contributors (@overlay-ovn)
  positional: others, certificates, tls
  options:
    _input:
      description:
        - The host's address, one of IPv6 in brackets.
      type: str
      required: true
    others:
      description:
        - Those of the other central hosts.
      type: list
      elements: str
      required: true
    certificates:
      description:
        - The folder of key and certificates; empty where none are needed.
      type: str
      required: true
    tls:
      description:
        - Whether the databases speak TLS.
      type: bool
      required: true

EXAMPLES: |
  - name: Show it
    ansible.builtin.debug:
      msg: "{{ '198.18.0.11' | overlay.ovn.central_arguments(['198.18.0.12'], '', false) }}"

RETURN:
  _value:
    description:
      - The options.
    type: list
    elements: str
