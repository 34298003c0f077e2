# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Install or remove the underlay firewall according to ovn_state
  ansible.builtin.include_tasks: "{{ ovn_state | default('present') }}.yml"
