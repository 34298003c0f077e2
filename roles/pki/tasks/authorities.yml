# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Install openssl
  ansible.builtin.include_role:
    name: overlay.ovn.common
    tasks_from: packages
  vars:
    common_packages: [openssl]
  when: inventory_hostname == __pki_plan.keeper

- name: Make the authorities
  overlay.ovn.pki_authority:
    name: "{{ item }}"
    folder: "{{ __common_authorities }}"
    renew: "{{ pki_renew | default(false) }}"
  loop: "{{ __pki_authorities }}"
  run_once: true
  delegate_to: "{{ __pki_plan.keeper }}"

- name: Look at them
  ansible.builtin.import_tasks: plan.yml
