# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Allow unencrypted Geneve packets before encryption is disabled
  overlay.ovn.ipsec_host:
    state: prepared
    ovs_connection: "{{ ovn_ovs_connection | default(omit) }}"
    timeout: "{{ ovn_ipsec_timeout }}"
  when: __ipsec_plan.switching and ansible_local.ovn_ipsec is defined

- name: Verify that all chassis are ready for unencrypted tunnels
  ansible.builtin.import_tasks: plan.yml

- name: Disable tunnel encryption
  ansible.builtin.include_tasks: database.yml
  vars:
    ipsec_enabled: false
  when: __ipsec_plan.updates_database

- name: Remove IPsec from the host
  ansible.builtin.import_tasks: remove.yml

- name: Record that the host no longer uses IPsec
  ansible.builtin.import_role:
    name: overlay.ovn.common
    tasks_from: forget_feature
  vars:
    common_feature: ipsec
