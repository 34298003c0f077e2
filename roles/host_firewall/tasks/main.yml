# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Apply or remove the feature according to ovn_state
  ansible.builtin.include_tasks: "{{ ovn_state | default('present') }}.yml"
