# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Validate chassis system IDs and tunnel addresses
  ansible.builtin.import_tasks: preflight.yml

- name: Prepare the TLS certificates
  ansible.builtin.import_role:
    name: overlay.ovn.common
    tasks_from: prepare_tls

- name: Integrate the chassis services with needrestart and systemd
  overlay.ovn.host_integration:
    component: chassis
  when: __common_host.manages_services

- name: Install Open vSwitch and OVN
  ansible.builtin.import_role:
    name: overlay.ovn.common
    tasks_from: packages
  vars:
    common_packages: "{{ __common_host.chassis_packages }}"

- name: Configure the chassis
  ansible.builtin.include_tasks: "{{ 'configure.yml' if __chassis_settings.installed else 'predict.yml' }}"
