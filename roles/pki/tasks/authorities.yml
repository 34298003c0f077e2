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

- name: Create the certificate authorities (CAs)
  overlay.ovn.pki_authority:
    name: "{{ item }}"
    folder: "{{ __common_run.ca_dir }}"
    renew: "{{ pki_renew | default(false) }}"
  loop: "{{ __pki_authorities }}"
  run_once: true
  delegate_to: "{{ __pki_plan.keeper }}"

- name: Read the new CA certificates
  ansible.builtin.import_tasks: plan.yml
