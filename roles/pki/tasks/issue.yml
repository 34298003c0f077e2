# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Check that the host that stores the CA is reachable
  ansible.builtin.assert:
    that: __pki_plan.keeper | length > 0 or __pki_looked.results | selectattr('reason') | length == 0
    fail_msg: >-
      {{ inventory_hostname }} needs a certificate, but the CA host ({{ __pki_plan.dead | join(' or ') }}) is unreachable. Start the CA
      host. If it is permanently lost, run the central_remove playbook for it and delete it from ovn_central and ovn_pki_host. The next run
      of the site playbook then creates new CAs. Nothing was changed.
    quiet: true

# With the certificate of a name that the role chassis then refuses, ovn-controller could write nothing.
- name: Fail if the chassis system ID would change without the user's confirmation
  ansible.builtin.assert:
    that: former | length == 0 or ovn_chassis_force | default(false) | overlay.ovn._bool('ovn_chassis_force')
    fail_msg: >-
      ovn_system_id: this host already has a certificate for the chassis {{ former | join }}. Revert to that system ID, or remove the
      chassis with the decommission playbook. To replace that chassis with {{ __common_host.system_id }}, add -e ovn_chassis_force=true. Nothing
      was changed.
    quiet: true
  vars:
    former: >-
      {{ __pki_looked.results | selectattr('item.name', 'equalto', 'chassis') | map(attribute='common_name')
         | difference(['', __common_host.system_id]) }}

- name: Install openssl
  ansible.builtin.include_role:
    name: overlay.ovn.common
    tasks_from: packages
  vars:
    common_packages: [openssl]

- name: Install the CA certificates and create signing requests
  ansible.builtin.import_tasks: certificates.yml
  vars:
    pki_round: install CA certificates and create signing requests

- name: Load the CA certificates into the IPsec daemon
  ansible.builtin.import_tasks: reload_ipsec.yml

- name: Sign the certificate requests
  overlay.ovn.pki_authority:
    name: "{{ 'chassis' if item == 'ipsec' else item }}"
    folder: "{{ __common_run.ca_dir }}"
    requests: "{{ __pki_requests[item] }}"
  loop: "{{ __pki_requests | list }}"
  register: __pki_signed
  # The keeper writes nothing.
  changed_when: false
  run_once: true
  delegate_to: "{{ __pki_plan.keeper or inventory_hostname }}"

- name: Install the signed certificates
  ansible.builtin.include_tasks: certificates.yml
  when: __pki_looked.results | selectattr('reason') | length > 0
  vars:
    pki_round: install signed certificates
    pki_signed: "{{ __pki_signed.results | default([]) | items2dict('item', 'signed') }}"

- name: Load the signed certificate into the IPsec daemon
  ansible.builtin.import_tasks: reload_ipsec.yml
