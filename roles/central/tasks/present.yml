# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Check address and options
  ansible.builtin.import_tasks: check.yml

- name: See who is to do what
  ansible.builtin.include_tasks: plan.yml

- name: Warn of an even number of hosts
  ansible.builtin.debug:
    msg: >-
      {{ __common_central_hosts | length }} central hosts work while {{ __common_central_hosts | length // 2 + 1 }} of them do. One host
      less would bear as many losses.
  when: __common_central_hosts | length is even
  run_once: true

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

- name: Give each daemon a unit of its own
  ansible.builtin.include_tasks: units.yml
  when: __central_adds_units

- name: Run the databases and ovn-northd
  ansible.builtin.include_tasks: databases.yml
  when: not __central_pending
