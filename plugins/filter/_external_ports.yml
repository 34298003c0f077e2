# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: _external_ports
  short_description: Assign external interfaces and tunnels to hosts (internal)
  version_added: 0.1.0
  description:
    - This filter is internal. The C(external_ports) role uses it to compute the module options of each host.
  author:
    - overlay.ovn contributors (@overlay-ovn)
  positional: stored, system_ids, default_host
  options:
    _input:
      description:
        - The normalized value of C(ovn_networks).
      type: list
      elements: dict
      required: true
    stored:
      description:
        - A result of M(overlay.ovn.networks_info), which has the base names of renamed networks.
      type: dict
      required: true
    system_ids:
      description:
        - The system ID of each chassis host.
      type: dict
      required: true
    default_host:
      description:
        - The host for tunnels that have neither C(chassis) nor C(local).
      type: str
      required: true

EXAMPLES: |
  - name: Assign external interfaces and tunnels to hosts
    ansible.builtin.debug:
      msg: "{{ ovn_networks | overlay.ovn._external_ports({}, {'host1': 'host1'}, 'host1') }}"

RETURN:
  _value:
    description:
      - The options of M(overlay.ovn.external_ports) by host (C(hosts)), and the inventory path of each logical port (C(ports)).
    type: dict
