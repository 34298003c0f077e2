# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Read the state of the interconnection databases
  ansible.builtin.import_tasks: read.yml

- name: Validate the interconnection settings and the subnets of peered networks
  ansible.builtin.fail:
    msg: "{{ __interconnect_errors }}"
  when: __interconnect_errors | length > 0
  run_once: true
  vars:
    __interconnect_errors: "{{ __interconnect_databases.results | overlay.ovn._interconnect_errors(hostvars, __interconnect_settings) }}"
