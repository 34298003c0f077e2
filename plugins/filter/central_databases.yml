# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: central_databases
  short_description: (internal) Derive the OVN database endpoints from the inventory
  version_added: 0.1.0
  description:
    - Returns the IP addresses of the central hosts and the endpoints of their databases.
    - This filter is internal to the roles and playbooks of this collection. Existing playbooks that use it keep working.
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
        - Inventory names of the central hosts.
      type: list
      elements: str
      required: true
    tls:
      description:
        - Whether the OVN databases use TLS.
      type: bool
      required: true

EXAMPLES: |
  - name: Derive the OVN database endpoints from the inventory
    ansible.builtin.debug:
      msg: "{{ hostvars | overlay.ovn.central_databases(groups.ovn_central, false) }}"

RETURN:
  _value:
    description:
      - C(addresses) maps each central host to its IP address, or to an empty string if the address is unknown. C(places) is the same
        mapping with IPv6 addresses in brackets.
      - C(northbound) and C(southbound) list the database endpoints of all central hosts, and are empty if any address is unknown.
      - C(admin) contains the two endpoint lists that give central hosts full access.
    type: dict
