# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Configure or remove the interconnection with other sites
  ansible.builtin.include_tasks:
    file: "{{ 'absent' if ovn_state | default('present') == 'absent' else 'present' }}.yml"
