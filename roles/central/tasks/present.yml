# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Refuse to listen on an unknown address
  ansible.builtin.assert:
    that: __central_address | length > 0
    fail_msg: >-
      The address of {{ inventory_hostname }} is not known: ansible_host is not an IP address and the host has no default IPv4 address.
      Set ovn_central_address for it. Nothing was changed on this host.
    quiet: true

- name: Refuse options of ovn-ctl that would keep the databases from starting, or from being found
  ansible.builtin.assert:
    that: __central_faults | length == 0
    fail_msg: "ovn_central_options: {{ __central_faults | join('; ') }}. Nothing was changed on this host."
    quiet: true

- name: See who is to do what
  ansible.builtin.include_tasks: plan.yml

- name: Refuse TLS without a certificate
  ansible.builtin.assert:
    that: __central_here.has_certificate or not __common_tls or __pki_looked is defined
    fail_msg: >-
      {{ inventory_hostname }} has no certificate. Run the role overlay.ovn.pki before this one, as the playbook site does, or set
      ovn_tls: false. Nothing was changed on this host.
    quiet: true

- name: Install OVN's central packages
  ansible.builtin.include_role:
    name: overlay.ovn.common
    tasks_from: packages
  vars:
    common_packages: "{{ __central_packages }}"
    common_start: false

- name: Run the databases and ovn-northd
  ansible.builtin.include_tasks: databases.yml
  when: not __central_pending
