# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Fail if the databases cannot be rebuilt
  ansible.builtin.fail:
    msg: "{{ __central_rebuild.faults }}"
  when: __central_rebuild.faults | length > 0
  run_once: true

- name: Validate the listen address and ovn-ctl options
  ansible.builtin.import_tasks: check.yml

- name: Show the expected data loss and require confirmation
  ansible.builtin.assert:
    that: ansible_check_mode or ovn_central_confirm | default(false) | bool
    success_msg: "{{ told }}"
    fail_msg: "{{ told }} To do it: -e ovn_central_confirm=true. Nothing was changed."
  run_once: true
  vars:
    told: "{{ __central_rebuild.sources | map(attribute='text') | join(' ') }}"
