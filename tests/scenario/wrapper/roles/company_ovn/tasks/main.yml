# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Configure the databases
  ansible.builtin.include_role:
    name: overlay.ovn.central
  when: inventory_hostname in groups.ovn_central

- name: Configure the chassis and the networks
  ansible.builtin.include_role:
    name: overlay.ovn.{{ company_ovn_role }}
  loop: [chassis, uplink, network, instance_nic]
  loop_control:
    loop_var: company_ovn_role

- name: Announce the networks
  ansible.builtin.include_role:
    name: overlay.ovn.bgp
  when: inventory_hostname in groups.ovn_gateways
