# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Detect whether OVN is already deployed and whether it uses TLS
  ansible.builtin.import_role:
    name: overlay.ovn.common
  vars:
    common_configures_hosts: true

- name: Validate the listen address and ovn-ctl options
  ansible.builtin.import_tasks: check.yml

- name: Determine which changes the database clusters need
  ansible.builtin.include_tasks: plan.yml

- name: Warn about an even number of central hosts
  ansible.builtin.debug:
    msg: >-
      A cluster of {{ __common_hosts.central | length }} central hosts needs {{ __common_hosts.central | length // 2 + 1 }} running hosts
      for a quorum. A cluster with one host fewer tolerates the same number of failures, so an odd number of hosts is recommended.
  when: __common_hosts.central | length is even
  run_once: true

- name: Issue host certificates unless the pki role already ran
  ansible.builtin.include_role:
    name: overlay.ovn.pki
  when: __common_db.tls and __pki_looked is not defined

- name: Exempt the central services from needrestart
  overlay.ovn.host_integration:
    component: central
  register: __central_exempted

- name: Install the OVN central packages
  ansible.builtin.include_role:
    name: overlay.ovn.common
    tasks_from: packages
  vars:
    common_packages: "{{ __central_packages }}"
    common_start: false

- name: Install systemd units for the central services
  ansible.builtin.include_tasks: units.yml
  when: __central_adds_units

- name: Configure and start the databases and ovn-northd
  ansible.builtin.include_tasks: databases.yml
  when: not __central_pending
