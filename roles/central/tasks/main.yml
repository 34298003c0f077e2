# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Install or remove the central services
  ansible.builtin.include_tasks: "{{ ovn_state | default('present') }}.yml"
  when: __common_host.manages_services
