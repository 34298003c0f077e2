# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# To be run on all hosts with certificates. Each step is done on all before the next begins on any, so the run may end anywhere.
- name: Refuse to lock out hosts that do not answer
  ansible.builtin.assert:
    that: __pki_missed | length == 0 or __pki_force or ovn_rotate | default('') != 'authorities'
    fail_msg: >-
      No answer from {{ __pki_missed | join(', ') }}, whose certificates would open nothing any more. Run this when all hosts answer. To
      lock these out until a run of site reaches them: -e ovn_central_force=true. Nothing was changed.
    quiet: true
  run_once: true

- name: Look for the authorities
  ansible.builtin.import_tasks: plan.yml

- name: Refuse to go on without those who sign
  ansible.builtin.assert:
    that: __pki_plan.keeper | length > 0 and not __pki_plan.missing
    fail_msg: No host that answers has the authorities. Run the playbook site first, which says more. Nothing was changed.
    quiet: true
  run_once: true

- name: Refuse to leave an authority of the user's own as it is
  ansible.builtin.assert:
    that: ovn_rotate | default('') != 'authorities' or not __pki_plan.given or __pki_plan.trusted != __pki_plan.signing
    fail_msg: >-
      The authority {{ __pki_plan.given | join(' and ') }} is your own, so all that it has signed would go on opening the databases. Put
      another into {{ __common_authorities }} on {{ __pki_plan.keeper }} first. Nothing was changed.
    quiet: true
  run_once: true

- name: See what the hosts have
  ansible.builtin.import_tasks: certificates.yml
  vars:
    pki_round: see what is there
    pki_looking: true

- name: Make new authorities
  ansible.builtin.include_tasks: authorities.yml
  when: ovn_rotate | default('') == 'authorities'
  vars:
    pki_renew: true

- name: Give all hosts new keys and certificates
  ansible.builtin.include_tasks: issue.yml
  vars:
    pki_renew: true

- name: Wait until the databases show the new ones
  overlay.ovn.pki_info:
    endpoints: ["ssl:{{ place }}:6641", "ssl:{{ place }}:6642"]
  when: inventory_hostname in __common_central_hosts
  vars:
    place: "{{ __common_central.places[inventory_hostname] }}"

- name: Retire the former authorities
  ansible.builtin.include_tasks: retire.yml
  when:
    - ovn_rotate | default('') == 'authorities'
    - not ansible_check_mode
  vars:
    pki_trusted: "{{ __pki_plan.signing }}"
