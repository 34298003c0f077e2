# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Prepare new interconnection database hosts
  ansible.builtin.include_tasks: install.yml
  when: __interconnect_settings.unprepared | length > 0
  run_once: true

- name: Plan the changes to the interconnection databases
  ansible.builtin.import_tasks: plan.yml

- name: Apply the changes to the interconnection databases
  ansible.builtin.import_tasks: databases.yml

- name: Configure and start ovn-ic  # noqa: args[module]
  overlay.ovn.interconnect_daemon:
    state: present
  module_defaults:
    overlay.ovn.interconnect_daemon: "{{ lookup('overlay.ovn._settings', 'features.interconnect.feature:Interconnect.planned_daemon') }}"
  throttle: 1
  register: __interconnect_daemon
