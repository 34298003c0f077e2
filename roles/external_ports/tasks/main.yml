# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Attach or detach the external interfaces and tunnels
  ansible.builtin.include_tasks: "{{ ovn_state | default('present') }}.yml"
