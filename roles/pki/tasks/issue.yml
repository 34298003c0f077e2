# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Refuse to go on without a certificate
  ansible.builtin.assert:
    that: __pki_plan.keeper | length > 0 or __pki_looked.results | selectattr('reason') | length == 0
    fail_msg: >-
      {{ inventory_hostname }} needs a certificate, and {{ __pki_plan.dead | join(' or ') }} has the authorities and does not answer.
      Start it. If it is lost for good, take it out (central_remove, ovn_central, ovn_pki_host): the next run of site makes new
      authorities. Nothing was changed.
    quiet: true

# With the certificate of a name that the role chassis then refuses, ovn-controller could write nothing.
- name: Refuse to make another chassis of this one
  ansible.builtin.assert:
    that: former | length == 0 or ovn_chassis_force | default(false) | bool
    fail_msg: >-
      ovn_system_id: by its certificate this host is the chassis {{ former | join }} already. Go back to that name, remove it first
      (decommission.yml), or replace it by {{ __common_system_id }} with -e ovn_chassis_force=true. Nothing was changed.
    quiet: true
  vars:
    former: >-
      {{ __pki_looked.results | selectattr('item.name', 'equalto', 'chassis') | map(attribute='common_name')
         | difference(['', __common_system_id]) }}

- name: Install openssl
  ansible.builtin.include_role:
    name: overlay.ovn.common
    tasks_from: packages
  vars:
    common_packages: [openssl]

- name: Trust the authorities, and ask them
  ansible.builtin.import_tasks: certificates.yml
  vars:
    pki_round: trust, and ask

- name: Sign what is asked for
  overlay.ovn.pki_authority:
    name: "{{ item }}"
    folder: "{{ __common_authorities }}"
    requests: "{{ __pki_requests[item] }}"
  loop: "{{ __pki_requests | list }}"
  register: __pki_signed
  # The keeper writes nothing.
  changed_when: false
  run_once: true
  delegate_to: "{{ __pki_plan.keeper or inventory_hostname }}"

- name: Put the certificates in their places
  ansible.builtin.include_tasks: certificates.yml
  when: __pki_looked.results | selectattr('reason') | length > 0
  vars:
    pki_round: take what was signed
    pki_signed: "{{ __pki_signed.results | default([]) | items2dict('item', 'signed') }}"
