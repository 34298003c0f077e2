# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: nics_to_attach
  short_description: (internal) List the NICs to attach on each host
  version_added: 0.1.0
  description:
    - Combines the NICs of the inventory with their logical ports to build the input for M(overlay.ovn.nics).
    - This filter is internal to the roles and playbooks of this collection. Existing playbooks that use it keep working.
  author:
    - overlay.ovn contributors (@overlay-ovn)
  positional: ports, foreseen
  options:
    _input:
      description:
        - The C(nics) list returned by P(overlay.ovn.host_nics#filter).
      type: list
      elements: dict
      required: true
    ports:
      description:
        - The logical ports, from the C(network_nics) return value of M(overlay.ovn.networks).
      type: list
      elements: dict
      required: true
    foreseen:
      description:
        - Whether the play runs in check mode.
      type: bool
      required: true

EXAMPLES: |
  - name: List the NICs to attach on each host
    ansible.builtin.debug:
      msg: "{{ assigned.nics | overlay.ovn.nics_to_attach(networks_result.network_nics, ansible_check_mode) }}"

RETURN:
  _value:
    description:
      - For each host, the NICs to attach (C(here)), and the conflicting NICs that check mode assumes were already detached (C(going)).
    type: dict
