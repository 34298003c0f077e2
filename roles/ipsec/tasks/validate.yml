# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Validate the IPsec settings in the inventory
  ansible.builtin.import_tasks: plan.yml

- name: Check that the datapath, the kernel and the routes support IPsec
  overlay.ovn.ipsec_info:
    check: requirements
    address: "{{ __ipsec_plan.addresses[inventory_hostname] | default(omit) }}"
    peers: "{{ __ipsec_plan.peers }}"
    ovs_connection: "{{ ovn_ovs_connection | default(omit) }}"
    timeout: "{{ ovn_ipsec_timeout }}"
  when: __ipsec_plan.wanted
