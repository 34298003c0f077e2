# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: nic_places
  short_description: (internal) Map NIC ports to their requested chassis
  version_added: 0.1.0
  description:
    - Reads the requested chassis of each NIC from the configuration stored in the northbound database.
    - This filter is internal to the roles and playbooks of this collection. Existing playbooks that use it keep working.
  author:
    - overlay.ovn contributors (@overlay-ovn)
  positional: networks
  options:
    _input:
      description:
        - A result of M(overlay.ovn.networks_info).
      type: dict
      required: true
    networks:
      description:
        - Networks, in the format of C(ovn_networks).
      type: list
      elements: dict
      required: true

EXAMPLES: |
  - name: Map NIC ports to their requested chassis
    ansible.builtin.debug:
      msg: "{{ info | overlay.ovn.nic_places(ovn_networks) }}"

RETURN:
  _value:
    description:
      - The requested chassis by logical port name. The value is empty for a port that has no requested chassis.
    type: dict
