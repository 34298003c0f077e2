# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Issue the IPsec certificates
  ansible.builtin.include_role:
    name: overlay.ovn.pki
  when: __common_optional_role is not defined

- name: Install strongSwan and ovs-monitor-ipsec
  ansible.builtin.import_role:
    name: overlay.ovn.common
    tasks_from: packages
  vars:
    common_packages: "{{ ovn_ipsec_packages }}"
    common_start: false

- name: Switch all chassis to encrypted tunnels
  ansible.builtin.include_tasks: switch_on.yml
  when: __ipsec_plan.switch or __ipsec_plan.unrecorded

- name: Run the IPsec services and block unencrypted Geneve packets
  overlay.ovn.ipsec_host:
    peers: "{{ __ipsec_peers }}"
    ovs_connection: "{{ ovn_ovs_connection | default(omit) }}"
    timeout: "{{ ovn_ipsec_timeout }}"
  register: __ipsec_host
