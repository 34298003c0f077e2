# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# To be run on all hosts with certificates. Each step is done on all before the next begins on any, so the run may end anywhere.
- name: Require all hosts to be reachable for a CA rotation
  ansible.builtin.assert:
    that: __pki_missed | length == 0 or __common_run.central_force or ovn_rotate | default('') != 'authorities'
    fail_msg: >-
      Cannot reach {{ __pki_missed | join(', ') }}. The rotation would invalidate the certificates of these hosts without replacing them.
      Run the playbook when all hosts are reachable. To rotate anyway, add -e ovn_central_force=true. These hosts then cannot connect to OVN
      until you run the site playbook on them. Nothing was changed.
    quiet: true
  run_once: true

- name: Find the certificate authorities (CAs)
  ansible.builtin.import_tasks: plan.yml

- name: Check that the host that stores the CA is reachable
  ansible.builtin.assert:
    that: __pki_plan.keeper | length > 0 and not __pki_plan.missing
    fail_msg: >-
      No reachable host stores the certificate authorities (CAs). Run the site playbook first. It creates the CAs or reports why it cannot.
      Nothing was changed.
    quiet: true
  run_once: true

- name: Require a replacement CA before rotating a user-provided CA
  ansible.builtin.assert:
    that: ovn_rotate | default('') != 'authorities' or not __pki_plan.given or __pki_plan.trusted != __pki_plan.signing
    fail_msg: >-
      The {{ __pki_plan.given | join(' and ') }} CA is user-provided and cannot be replaced automatically, so the certificates that it
      issued would remain valid after the rotation. Put a new CA into {{ __common_run.ca_dir }} on {{ __pki_plan.keeper }} first. Nothing
      was changed.
    quiet: true
  run_once: true

- name: Check the current host certificates
  ansible.builtin.import_tasks: certificates.yml
  vars:
    pki_round: check the current certificates
    pki_looking: true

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
  vars:
    pki_trusted: "{{ __pki_plan.signing }}"
