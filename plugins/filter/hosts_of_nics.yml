# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: hosts_of_nics
  short_description: (internal) List the current and desired hosts of NICs
  version_added: 0.1.0
  description:
    - Returns the hosts on which the given NICs are currently bound or should be attached.
    - This filter is internal to the roles and playbooks of this collection. Existing playbooks that use it keep working.
  author:
    - overlay.ovn contributors (@overlay-ovn)
  positional: places, identities
  options:
    _input:
      description:
        - The C(nics) list returned by P(overlay.ovn.host_nics#filter).
      type: list
      elements: dict
      required: true
    places:
      description:
        - The current requested chassis of each logical port, as returned by P(overlay.ovn.nic_places#filter).
      type: dict
      required: true
    identities:
      description:
        - The host name, system ID and tunnel addresses of each chassis, as returned by P(overlay.ovn.chassis_identities#filter).
      type: list
      elements: dict
      required: true

EXAMPLES: |
  - name: List the current and desired hosts of NICs
    ansible.builtin.debug:
      msg: "{{ assigned.nics | overlay.ovn.hosts_of_nics(places, identities) }}"

RETURN:
  _value:
    description:
      - The inventory names of the hosts.
    type: list
    elements: str
