# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# common_event: a value of Event in plugins/plugin_utils/contract/feature.py.
- name: Run the tasks of optional features for the event {{ common_event }}
  ansible.builtin.include_role:
    name: overlay.ovn.{{ lookup('ansible.builtin.vars', '__common_handler_' ~ common_event).role }}
    tasks_from: "{{ lookup('ansible.builtin.vars', '__common_handler_' ~ common_event).entry }}"
  loop: "{{ lookup('overlay.ovn._settings', 'contract.hooks:Hooks.handlers') }}"
  loop_control:
    # The tasks for one event can raise another, and Ansible warns about a loop variable that is already in use.
    loop_var: __common_handler_{{ common_event }}
