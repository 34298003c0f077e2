# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# common_playbook: decommission or teardown. A teardown must run __common_removals.late after it has deleted the networks.
- name: Read which optional features are configured on the host
  ansible.builtin.import_tasks: read_features.yml

- name: Select the optional features to remove from each host
  overlay.ovn._plan:
    step: plan.feature_removal.plan
    playbook: "{{ common_playbook }}"
  register: __common_removals
  run_once: true

- name: Remove the optional features
  ansible.builtin.include_tasks: step.yml
  loop: "{{ __common_removals.steps }}"
  loop_control:
    loop_var: __common_step
    label: "{{ __common_step.role }}/{{ __common_step.entry }}"
