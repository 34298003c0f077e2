# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Certificates of the user's own may still be of a former one.
- name: Check that no host still uses a certificate signed by an old CA
  ansible.builtin.import_tasks: certificates.yml
  vars:
    pki_round: verify the certificates against the new CAs
    pki_looking: true

- name: Remove the previous CAs from the trusted certificates
  ansible.builtin.import_tasks: certificates.yml
  vars:
    pki_round: stop trusting the previous CAs

- name: Load the remaining CA certificates into the IPsec daemon
  ansible.builtin.import_tasks: reload_ipsec.yml

- name: Delete the CA files from hosts that no longer act as the CA
  ansible.builtin.file:
    path: "{{ __common_run.ca_dir }}/{{ item.1 }}"
    state: absent
  loop: "{{ __pki_plan.former_keepers | product(__pki_authorities) }}"
  run_once: true
  delegate_to: "{{ item.0 }}"
