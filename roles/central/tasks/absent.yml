# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Check which OVN packages are installed
  ansible.builtin.import_role:
    name: overlay.ovn.common
    tasks_from: look

- name: Check for systemd units installed by this role
  ansible.builtin.stat:
    path: /etc/systemd/system/ovn-central.service
  register: __central_unit

- name: Stop the interconnection daemon ovn-ic
  overlay.ovn.interconnect_daemon:
    state: absent
  when: ovn_interconnect_site | default('') | overlay.ovn._is_enabled

- name: Stop the central services
  ansible.builtin.systemd_service:
    name: "{{ item.name }}.service"
    state: stopped
    enabled: "{{ false if item.enabled is defined else omit }}"
  loop: "{{ __central_services }}"
  loop_control:
    label: "{{ item.name }}"
  when: not __common_host.lacks_central and (__central_unit.stat.exists or not __central_adds_units)

- name: Delete the OVN databases, service options and certificate from the central host
  ansible.builtin.file:
    path: "{{ item }}"
    state: absent
  loop: "{{ __central_files }}"

- name: Delete the systemd units installed by this role
  ansible.builtin.file:
    path: /etc/systemd/system/{{ item.path }}
    state: absent
  loop: "{{ __central_added_units if __central_adds_units else [] }}"
  loop_control:
    label: "{{ item.path }}"

- name: Find the CAs stored on this host
  overlay.ovn.pki_info:
    authorities_folder: "{{ __common_run.ca_dir }}"
  register: __central_kept

- name: Delete the generated CAs unless the host is configured to store them
  ansible.builtin.file:
    path: "{{ __common_run.ca_dir }}/{{ item }}"
    state: absent
  loop: "{{ __central_kept.authorities | dict2items | rejectattr('value.given') | map(attribute='key') }}"
  when: ovn_pki_host | default('') != inventory_hostname

- name: Remove the firewall rules for the database cluster ports
  ansible.builtin.import_tasks: firewall_absent.yml

- name: Delete the needrestart exemption and other leftovers of the central services
  overlay.ovn.host_integration:
    component: central
    state: absent
