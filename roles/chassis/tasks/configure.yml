# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Start Open vSwitch and ovn-controller
  ansible.builtin.include_role:
    name: overlay.ovn.common
    tasks_from: services
  vars:
    common_services: "{{ __chassis_services }}"
  when: __common_host.manages_services

# Certificates come before the packages that make this user. Later keys get the owner of the one before.
- name: Make the chassis private key readable by ovn-controller
  ansible.builtin.file:
    path: "{{ __chassis_certificates.private_key }}"
    owner: "{{ __common_host.service_user }}"
  when:
    - __common_db.rbac
    - __common_host.service_user != 'root'
    - not __chassis_unsigned

- name: Configure the Open vSwitch TLS key and certificates
  overlay.ovn.ovs_ssl:
    ovs_connection: "{{ ovn_ovs_connection | default(omit) }}"
    private_key: "{{ __chassis_ssl_files.private_key | default(omit) }}"
    certificate: "{{ __chassis_ssl_files.certificate | default(omit) }}"
    ca_cert: "{{ __chassis_ssl_files.ca_cert | default(omit) }}"
    bootstrap_ca_cert: "{{ __chassis_ssl_files.bootstrap_ca_cert | default(omit) }}"
    external_ids: "{{ __chassis_ssl_files.external_ids | default(omit) }}"
  when:
    - __chassis_ssl_files | length > 0
    - not __chassis_unsigned
  register: __chassis_ssl

- name: Register the chassis in the southbound database
  overlay.ovn.chassis:
    wait: true
    wait_timeout: "{{ ovn_wait_timeout | default(omit) }}"
    # The role "instance_nic" looks in check mode whether its bridge is among them.
    report_rows: 100
  module_defaults:
    overlay.ovn.chassis: "{{ __chassis_arguments }}"
  register: __chassis_registered

- name: Remove stale chassis records
  ansible.builtin.include_tasks: stale.yml
  when: __chassis_registered.stale | length > 0

- name: Configure Open vSwitch bridges, bonds, patch ports and OVSDB connections
  ansible.builtin.include_tasks: bridges.yml
  when: (ovn_ovs_bridges | default([]) + ovn_ovs_bonds | default([]) + ovn_ovs_patches | default([]) + ovn_ovs_managers | default([])) != []
