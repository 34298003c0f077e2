# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Validate the restore or recovery request
  ansible.builtin.fail:
    msg: "{{ __central_rebuild.faults }}"
  when: __central_rebuild.faults | length > 0
  run_once: true

- name: Validate the listen address and ovn-ctl options
  ansible.builtin.import_tasks: check.yml

- name: Compare the backup with the running databases
  overlay.ovn.database_restore:
    name: "{{ item.name }}"
    src: "{{ item.src }}"
    preview: true
  loop: "{{ __central_rebuild.sources | selectattr('src') }}"
  loop_control:
    label: "{{ item.name }}"
  delegate_to: "{{ item.host | default(inventory_hostname) }}"
  run_once: true
  register: __central_previewed

- name: Ask the user to set ovn_tls if the previous TLS setting cannot be detected
  ansible.builtin.fail:
    msg: >-
      ovn_tls: cannot determine whether to use TLS, because no central host is configured yet and the backup was created without TLS
      listeners. Set ovn_tls: false if the chassis still use plain TCP, or ovn_tls: true to use TLS. Nothing was changed.
  when:
    - ovn_tls | default(none) is none and __common_db.tls and not __common_db.detected.host | default('')
    - __central_previewed.results | default([]) | rejectattr('tls') | length > 0
  run_once: true

- name: Show the expected data loss and require confirmation
  ansible.builtin.assert:
    that: ansible_check_mode or ovn_central_confirm | default(false) | overlay.ovn._bool('ovn_central_confirm')
    success_msg: "{{ __central_losses }}"
    fail_msg: "{{ __central_losses | list + ['To continue, add -e ovn_central_confirm=true. Nothing was changed.'] }}"
  run_once: true
  vars:
    __central_losses: >-
      {{ __central_rebuild.sources | map(attribute='text') | list
         + __central_previewed.results | default([]) | map(attribute='preview') | flatten }}
