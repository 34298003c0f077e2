# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: host_nics
  short_description: (internal) Group instance NICs by host
  version_added: 0.1.0
  description:
    - Flattens the instances of the inventory into a list of NICs and assigns each NIC to its host.
    - This filter is internal to the roles and playbooks of this collection. Existing playbooks that use it keep working.
  author:
    - overlay.ovn contributors (@overlay-ovn)
  positional: networks, system_ids, state, only, remembered, leave
  options:
    _input:
      description:
        - Instances, in the format of C(ovn_instances).
      type: list
      elements: dict
      required: true
    networks:
      description:
        - Networks, in the format of C(ovn_networks).
      type: list
      elements: dict
      required: true
    system_ids:
      description:
        - The system IDs of the chassis, by host name.
      type: dict
      required: true
    state:
      description:
        - State, V(present) or V(absent), that overrides the state of every NIC.
      type: str
    only:
      description:
        - Names of the instances to include. By default, all instances are included.
      type: list
      elements: str
    remembered:
      description:
        - A result of M(overlay.ovn.networks_info), used to find the current host of NICs being deleted and the previous network of NICs
          that changed network.
      type: dict
    leave:
      description:
        - Whether a NIC that changed network is deleted from its previous network.
      type: bool
      default: true

EXAMPLES: |
  - name: Group instance NICs by host
    ansible.builtin.debug:
      msg: "{{ ovn_instances | overlay.ovn.host_nics(ovn_networks, {}) }}"

RETURN:
  _value:
    description:
      - C(nics) lists all NICs, and C(present) is true if any of them should exist.
      - C(hosts) contains, per host, the input for M(overlay.ovn.nics) to detach all NICs (C(own)) or only those being deleted (C(absent)).
    type: dict
