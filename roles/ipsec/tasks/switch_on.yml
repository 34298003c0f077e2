# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# A host that already blocks clear text keeps doing so, for example after an old database backup was restored.
- name: Start the IPsec services before encryption is enabled
  overlay.ovn.ipsec_host:
    state: "{{ 'present' if ansible_local.ovn_ipsec.verified | default(false) else 'prepared' }}"
    ovs_connection: "{{ ovn_ovs_connection | default(omit) }}"
    timeout: "{{ ovn_ipsec_timeout }}"
  when: not ansible_check_mode

- name: Verify that all chassis are ready for encrypted tunnels
  ansible.builtin.import_tasks: plan.yml

- name: Enable tunnel encryption
  ansible.builtin.include_tasks: database.yml
  vars:
    ipsec_enabled: true
  when: not __common_db.missing

- name: Test the encrypted tunnels
  ansible.builtin.include_tasks: verify.yml
  when: not ansible_check_mode
