# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Look for the authorities
  ansible.builtin.import_tasks: plan.yml

- name: Make those that are missing
  ansible.builtin.include_tasks: authorities.yml
  when: __pki_plan.missing

- name: See whose certificates are missing, or end soon
  ansible.builtin.import_tasks: certificates.yml
  vars:
    pki_round: see what is missing
    pki_looking: true

- name: Give them new ones
  ansible.builtin.include_tasks: issue.yml
  when: __pki_looked.results | selectattr('differs') | length > 0

- name: Say that former authorities are still trusted
  ansible.builtin.debug:
    msg: >-
      The authorities on {{ __pki_plan.keeper }} sign now, and what those before them have signed still opens the databases. To end that:
      the playbook rotate with -e ovn_rotate=authorities.
  when:
    - __pki_plan.keeper | length > 0
    - __pki_plan.trusted != __pki_plan.signing
  run_once: true
