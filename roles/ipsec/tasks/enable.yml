# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Issue the IPsec certificates
  ansible.builtin.include_role:
    name: overlay.ovn.pki
  when: __common_play is not defined

- name: Install strongSwan and ovs-monitor-ipsec
  overlay.ovn._packages:
    names: "{{ ovn_ipsec_packages }}"
    start: false

- name: Switch all chassis to encrypted tunnels
  ansible.builtin.include_tasks: switch_on.yml
  when: __ipsec_plan.updates_database

# switch_on.yml has already tested all tunnels.
- name: Run the IPsec services and block unencrypted Geneve packets
  overlay.ovn.ipsec_host:
    peers: "{{ [] if __ipsec_plan.updates_database else __ipsec_plan.peers }}"
    ovs_connection: "{{ ovn_ovs_connection | default(omit) }}"
    timeout: "{{ ovn_ipsec_timeout }}"
  register: __ipsec_host

- name: Test a tunnel of each chassis that joins the encrypted site
  ansible.builtin.include_tasks: verify_new_chassis.yml
  when: __ipsec_host.peers_to_test | default([]) | length > 0
