# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Run the tasks of an optional feature
  ansible.builtin.include_role:
    name: overlay.ovn.{{ __common_step.options.role }}
    tasks_from: "{{ __common_step.options.entry }}"
  vars:
    __common_optional_role: "{{ __common_step.options.run }}"
    __bgp_already_updated: "{{ ansible_play_hosts }}"
