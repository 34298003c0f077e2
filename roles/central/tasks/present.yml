# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Detect whether OVN is already deployed and whether it uses TLS
  ansible.builtin.import_role:
    name: overlay.ovn.common
  vars:
    common_configures_hosts: true

- name: Validate the listen address and ovn-ctl options
  overlay.ovn._plan:
    step: plan.central.validate

- name: Determine which changes the database clusters need
  ansible.builtin.import_tasks: plan.yml

# plugins/plugin_utils/plan/central.py selects the task files of both loops.
- name: Install, configure and start the central services
  ansible.builtin.include_tasks: "{{ central_phase }}.yml"
  loop: "{{ __central_plan.setup }}"
  loop_control:
    loop_var: central_phase

- name: Apply new options and listeners to the running services
  ansible.builtin.include_tasks: "{{ central_phase }}.yml"
  loop: "{{ __central_plan.updates }}"
  loop_control:
    loop_var: central_phase

- name: Remove an unused cluster firewall and wait until the databases accept connections
  overlay.ovn._host_config:
    config: "{{ __central_member.final }}"
