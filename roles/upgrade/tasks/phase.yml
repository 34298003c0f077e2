# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Keep learned MAC addresses while chassis are pinned
  overlay.ovn.upgrade_step:
    step: pause_aging
    central: true
  when: __upgrade_phase.pause_aging
  run_once: true
  delegate_to: "{{ __upgrade_plan.serving | first }}"

- name: "{{ __upgrade_phase.title }}"
  overlay.ovn.upgrade_step:
    step: "{{ __upgrade_phase.step }}"
    packages: "{{ __upgrade_host.state.changes }}"
    settings: "{{ __upgrade_plan.overrides[inventory_hostname] }}"
  module_defaults:
    overlay.ovn.upgrade_step: "{{ __upgrade_settings.arguments }}"

- name: Check the health of the site after this batch
  ansible.builtin.import_tasks: verify.yml
  vars:
    __upgrade_verified: "{{ __upgrade_phase.verify[ansible_play_batch | first] }}"
    __upgrade_northd_version: "{{ __upgrade_phase.northd_version }}"

- name: Let learned MAC addresses expire again
  overlay.ovn.upgrade_step:
    step: resume_aging
    central: true
    timeout: "{{ ovn_upgrade_timeout }}"
  when: inventory_hostname in __upgrade_phase.resume_aging_after
  run_once: true
  delegate_to: "{{ __upgrade_plan.serving | first }}"

- name: Record that all chassis apply changes again
  overlay.ovn.upgrade_step:
    step: record_pinning
    central: true
    timeout: "{{ ovn_upgrade_timeout }}"
    pinned_chassis: []
  when: __upgrade_phase.step == 'settings'
  run_once: true
  delegate_to: "{{ __upgrade_plan.serving | first }}"
