# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Check that the collection manages the services and that the task file exists
  overlay.ovn._plan:
    step: plan.upgrade.validate

- name: Complete any upgrade step that was interrupted
  overlay.ovn.upgrade_step:
    step: resume
  module_defaults:
    overlay.ovn.upgrade_step: "{{ __upgrade_settings.arguments }}"

- name: Read versions and health, and try the schema conversion on a copy
  overlay.ovn.upgrade_info:
    central: "{{ __common_host.is_central }}"
    chassis: "{{ __common_host.is_chassis }}"
    rollback: "{{ ovn_upgrade_rollback }}"
    manage_packages: "{{ __common_host.manages_packages }}"
    backup_folder: "{{ __common_run.backup_dir }}"
    timeout: "{{ ovn_upgrade_timeout }}"
  register: __upgrade_host

- name: Show the upgrade plan
  overlay.ovn._plan:
    step: plan.upgrade.plan
    tasks: "{{ lookup('ansible.builtin.file', __upgrade_settings.tasks_file) | string if __upgrade_settings.tasks_file else omit }}"
  register: __upgrade_planned
  run_once: true
  delegate_to: "{{ __common_db.host }}"
  environment: "{{ __common_db.credentials }}"

- name: Check the uplinks of the gateways that take over during the upgrade
  ansible.builtin.import_role:
    name: overlay.ovn.common
    tasks_from: check_carrier
  vars:
    common_change: leave_in_turn
    common_chassis: "{{ __upgrade_planned.handovers | default([]) }}"

# A backup from the middle of an upgrade may have been restored, or an earlier release may have finished the upgrade.
- name: Let learned MAC addresses expire again if an earlier upgrade has kept them
  overlay.ovn.upgrade_step:
    step: resume_aging
    central: true
    timeout: "{{ ovn_upgrade_timeout }}"
  when: inventory_hostname in (__upgrade_planned.idle_central | default([]))[:1]
