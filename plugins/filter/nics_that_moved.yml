# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: nics_that_moved
  short_description: (internal) Plan the remaining steps for NICs that changed host or network
  version_added: 0.1.0
  description:
    - Determines which ports to rebind and which old interfaces to detach after the hosts have attached their NICs.
    - This filter is internal to the roles and playbooks of this collection. Existing playbooks that use it keep working.
  author:
    - overlay.ovn contributors (@overlay-ovn)
  positional: hostvars, running, places
  options:
    _input:
      description:
        - The C(nics) list returned by P(overlay.ovn.host_nics#filter).
      type: list
      elements: dict
      required: true
    hostvars:
      description:
        - The C(hostvars) variable, including the registered results of M(overlay.ovn.nics).
      type: dict
      required: true
    running:
      description:
        - Inventory names of the hosts in the current run.
      type: list
      elements: str
      required: true
    places:
      description:
        - The current requested chassis of each logical port, as returned by P(overlay.ovn.nic_places#filter).
      type: dict
      required: true

EXAMPLES: |
  - name: Plan the remaining steps for NICs that changed host or network
    ansible.builtin.debug:
      msg: "{{ assigned.nics | overlay.ovn.nics_that_moved(hostvars, ansible_play_hosts, places) }}"

RETURN:
  _value:
    description:
      - C(moving) lists the C(network_nics) items whose ports must be bound to another chassis.
      - C(hosts) lists, per host, the NICs to detach because they moved away. C(left) lists the old ports of NICs that changed network, and
        C(busy) the interfaces that are kept while a virtual machine has them open.
    type: dict
