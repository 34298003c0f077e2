# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Check the managed bridges for conflicts with the host
  ansible.builtin.include_tasks: bridge_conflicts.yml
  when:
    - ovn_state | default('present') == 'present'
    - __uplink_managed | length > 0
