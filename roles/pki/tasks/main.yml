# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Find the certificate authorities (CAs)
  ansible.builtin.include_tasks: plan.yml
  when: not __pki_is_planned | default(false)

- name: Create missing CAs
  ansible.builtin.include_tasks: authorities.yml
  when: __pki_plan.missing

- name: Find missing or expiring host certificates
  ansible.builtin.import_tasks: certificates.yml
  vars:
    pki_round: find missing or expiring certificates
    pki_looking: true

- name: Issue host certificates
  ansible.builtin.include_tasks: issue.yml
  when: __pki_looked.results | selectattr('differs') | length > 0

- name: Report that the hosts still trust CAs that were replaced
  ansible.builtin.debug:
    msg: >-
      The certificate authorities (CAs) on {{ __pki_plan.keeper }} now issue certificates, but the databases still accept certificates from
      the previous CAs. To retire the previous CAs, run the rotate playbook with -e ovn_rotate=authorities.
  when:
    - __pki_plan.keeper | length > 0
    - __pki_plan.trusted != __pki_plan.signing
  run_once: true
