# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: central_databases
  short_description: see where the databases are
  version_added: 0.1.0
  description:
    - The addresses of the central hosts, and the endpoints of their databases.
    - The roles of this collection use it, see P(overlay.ovn.central#role).
  author:
    - overlay.ovn contributors (@overlay-ovn)
  positional: hosts, tls
  options:
    _input:
      description:
        - The variables of all hosts, C(hostvars).
      type: dict
      required: true
    hosts:
      description:
        - The central hosts.
      type: list
      elements: str
      required: true
    tls:
      description:
        - Whether the databases speak TLS.
      type: bool
      required: true

EXAMPLES: |
  - name: Show it
    ansible.builtin.debug:
      msg: "{{ hostvars | overlay.ovn.central_databases(groups.ovn_central, false) }}"

RETURN:
  _value:
    description:
      - C(addresses) has the address of each host, which is empty where it is not known, and C(places) the same as an endpoint has it, with
        brackets around IPv6. C(northbound) and C(southbound) are lists of endpoints, of all hosts or of none.
      - C(admin) has two such lists of where a central host has all rights.
    type: dict
