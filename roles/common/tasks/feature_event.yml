# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# common_event: a value of Event in plugins/plugin_utils/features/base.py.
- name: Run the tasks of optional features for the event {{ common_event }}
  ansible.builtin.include_role:
    name: overlay.ovn.{{ __common_handler.role }}
    tasks_from: "{{ __common_handler.entry }}"
  loop: "{{ lookup('overlay.ovn._settings', 'features.hooks:Hooks.handlers') }}"
  loop_control:
    loop_var: __common_handler
    label: "{{ __common_handler.role }}"
