# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Start Open vSwitch and ovn-controller
  overlay.ovn._host_config:
    config:
      units: "{{ __chassis_settings.services }}"
  when: __common_host.manages_services

# Certificates come before the packages that make this user. Later keys get the owner of the one before.
- name: Make the chassis private key readable by ovn-controller
  overlay.ovn._builtin:
    module: file
    args:
      path: "{{ __chassis_settings.service_key }}"
      owner: "{{ __common_host.service_user }}"
  when:
    - __chassis_settings.service_key | length > 0
    - not __chassis_settings.unsigned

- name: Configure the Open vSwitch TLS key and certificates
  overlay.ovn.ovs_ssl:
    ovs_connection: "{{ ovn_ovs_connection | default(omit) }}"
    private_key: "{{ __chassis_settings.ssl.private_key | default(omit) }}"
    certificate: "{{ __chassis_settings.ssl.certificate | default(omit) }}"
    ca_cert: "{{ __chassis_settings.ssl.ca_cert | default(omit) }}"
    bootstrap_ca_cert: "{{ __chassis_settings.ssl.bootstrap_ca_cert | default(omit) }}"
    external_ids: "{{ __chassis_settings.ssl.external_ids | default(omit) }}"
  when:
    - __chassis_settings.ssl | length > 0
    - not __chassis_settings.unsigned

- name: Report that Open vSwitch would use the new certificate
  overlay.ovn._plan:
    step: plan.chassis.predict_tls
  when: __chassis_settings.unsigned and __chassis_settings.ssl | length > 0

- name: Register the chassis in the southbound database
  overlay.ovn.chassis:
    wait: true
    wait_timeout: "{{ ovn_wait_timeout | default(omit) }}"
    # The role "instance_nic" looks in check mode whether its bridge is among them.
    report_rows: 100
  module_defaults:
    overlay.ovn.chassis: "{{ lookup('overlay.ovn._settings', 'settings.chassis:Chassis.arguments') }}"
  register: __chassis_registered

- name: Remove stale chassis records
  ansible.builtin.include_tasks: stale.yml
  when: __chassis_registered.stale | length > 0

- name: Configure Open vSwitch bridges, bonds, patch ports and OVSDB connections
  ansible.builtin.include_tasks: bridges.yml
  when: __chassis_settings.has_ovs_objects
