# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Install openssl on the CA host
  overlay.ovn._packages:
    names: [openssl]
  when: inventory_hostname == __pki_plan.keeper

- name: Create the certificate authorities (CAs)
  overlay.ovn.pki_authority:
    name: "{{ item }}"
    folder: "{{ __common_run.ca_dir }}"
    renew: "{{ item in __pki_plan.early | default([]) or pki_renew | default(false) }}"
  loop: [central, chassis]
  run_once: true
  delegate_to: "{{ __pki_plan.keeper }}"

- name: Read the new CA certificates
  overlay.ovn._plan:
    step: plan.pki.read_new_cas
  run_once: true
  delegate_to: "{{ __pki_plan.keeper }}"
