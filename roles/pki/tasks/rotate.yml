# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# To be run on all hosts with certificates. Each step is done on all before the next begins on any, so the run may end anywhere.
- name: Find the certificate authorities (CAs)
  ansible.builtin.import_tasks: find.yml
  vars:
    pki_rotation: "{{ ovn_rotate | default('certificates', true) }}"

- name: Check the current host certificates
  overlay.ovn._plan:
    step: plan.pki.inspect
    rotating: true

- name: Create new CAs
  ansible.builtin.include_tasks: authorities.yml
  when: ovn_rotate | default('') == 'authorities'
  vars:
    pki_renew: true

- name: Issue new keys and certificates for all hosts
  ansible.builtin.include_tasks: issue.yml
  vars:
    pki_renew: true

- name: Wait until the database servers use the new TLS certificates
  overlay.ovn.pki_info:
    endpoints: ["ssl:{{ place }}:6641", "ssl:{{ place }}:6642"]
  when: inventory_hostname in __common_hosts.central
  vars:
    place: "{{ __common_db.central.places[inventory_hostname] }}"

- name: Stop trusting the old CAs after the rotation
  ansible.builtin.include_tasks: retire.yml
  when:
    - ovn_rotate | default('') == 'authorities'
    - not ansible_check_mode
