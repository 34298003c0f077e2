# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: _required_ports
  short_description: List the ports that OVN hosts must open for each other (internal)
  version_added: 0.1.0
  description:
    - This filter is internal to the roles of this collection and may change without notice.
  author:
    - overlay.ovn contributors (@overlay-ovn)
  positional: chassis, central, tls
  options:
    _input:
      description:
        - The variables of all hosts, C(hostvars).
      type: dict
      required: true
    chassis:
      description:
        - The chassis hosts.
      type: list
      required: true
    central:
      description:
        - The address of each central host.
      type: dict
      required: true
    tls:
      description:
        - Whether the databases use TLS.
      type: bool
      required: true

EXAMPLES: |
  - name: List the ports that OVN hosts must open for each other
    ansible.builtin.debug:
      msg: "{{ hostvars | overlay.ovn._required_ports(chassis, central, tls) }}"

RETURN:
  _value:
    description:
      - The ports, by destination host and source address.
    type: dict
