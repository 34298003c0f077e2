# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Look for the packages
  ansible.builtin.package_facts:
    manager: apt

- name: Stop the central services
  ansible.builtin.systemd_service:
    name: "{{ item.name }}.service"
    state: stopped
    enabled: "{{ false if item.enabled is defined else omit }}"
  loop: "{{ __central_services }}"
  loop_control:
    label: "{{ item.name }}"
  when: "'ovn-central' in ansible_facts['packages']"

- name: Remove the databases, their options and their certificate
  ansible.builtin.file:
    path: "{{ item }}"
    state: absent
  loop: "{{ __central_files }}"

- name: Look for authorities that were made here
  overlay.ovn.pki_info:
    authorities_folder: "{{ __common_authorities }}"
  register: __central_kept

- name: Remove them, unless this host is meant to keep them
  ansible.builtin.file:
    path: "{{ __common_authorities }}/{{ item }}"
    state: absent
  loop: "{{ __central_kept.authorities | dict2items | rejectattr('value.given') | map(attribute='key') }}"
  when: ovn_pki_host | default('') != inventory_hostname

- name: Open the ports of the cluster
  ansible.builtin.import_tasks: firewall_absent.yml
