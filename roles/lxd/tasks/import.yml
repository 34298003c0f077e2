# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The configuration can contain BGP passwords and zone transfer keys. no_log also hides errors, so a later task reports them.
- name: Read the network configuration of LXD or Incus
  overlay.ovn.lxd_info:
    socket: "{{ ovn_lxd_socket or omit }}"
    ovs_connection: "{{ ovn_ovs_connection | default(omit) }}"
    resources: "{{ inventory_hostname == ansible_play_hosts[0] }}"
  register: __lxd_info
  failed_when: false
  ignore_unreachable: true
  any_errors_fatal: false
  no_log: true

- name: Convert the network configuration to inventory variables
  overlay.ovn._plan:
    step: features.lxd.feature.convert
  register: __lxd_imported
  run_once: true
  no_log: true

- name: Fail if the configuration of LXD or Incus cannot be imported
  ansible.builtin.fail:
    msg: "{{ __lxd_imported.error }}"
  when: __lxd_imported.error is defined
  run_once: true

- name: Create the import directory on the Ansible controller  # noqa: risky-file-permissions
  ansible.builtin.file:
    path: "{{ __lxd_imported.directory }}"
    state: directory
  run_once: true
  delegate_to: localhost
  become: false
  vars:
    ansible_become: false  # An inventory variable would override the keyword.

- name: Write the imported variables, the unmapped keys and the release scripts
  ansible.builtin.copy:
    content: "{{ __lxd_imported.files[item] }}"
    dest: "{{ __lxd_imported.directory }}/{{ item }}"
    mode: "0600"
    backup: true
  loop: "{{ __lxd_imported.files | list }}"
  diff: false
  run_once: true
  delegate_to: localhost
  become: false
  vars:
    ansible_become: false

- name: Show the imported resources and the keys that could not be mapped
  overlay.ovn._plan:
    step: plan.summary.show
    lines: "{{ __lxd_imported.report + ['Output directory: ' ~ __lxd_imported.directory] }}"
  run_once: true

- name: Fail if the collection cannot take over all imported resources
  ansible.builtin.fail:
    msg: >-
      The files were written, but do not use them for a takeover. The collection cannot take over these resources:
      {{ __lxd_imported.blockers | join(', ') }}. The reasons are in {{ __lxd_imported.directory }}/unmapped.txt. Change or delete the
      resources in LXD or Incus, and repeat the import.
  when: __lxd_imported.blockers | length > 0
  run_once: true
