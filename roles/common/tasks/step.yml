# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Run the planned role on the hosts that need it
  ansible.builtin.include_role:
    name: overlay.ovn.{{ __common_step.role }}
    tasks_from: "{{ __common_step.entry }}"
  when: inventory_hostname in __common_step.hosts
