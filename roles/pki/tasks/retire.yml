# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Certificates of the user's own may still be of a former one.
- name: See that no host needs them
  ansible.builtin.import_tasks: certificates.yml
  vars:
    pki_round: see that none is of a former authority
    pki_looking: true

- name: Trust them no longer
  ansible.builtin.import_tasks: certificates.yml
  vars:
    pki_round: retire the former ones

- name: Delete them where they were kept before
  ansible.builtin.file:
    path: "{{ __common_authorities }}/{{ item.1 }}"
    state: absent
  loop: "{{ __pki_plan.former_keepers | product(__pki_authorities) }}"
  run_once: true
  delegate_to: "{{ item.0 }}"
