# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Determine the external interfaces and tunnels of each host
  ansible.builtin.import_tasks: assign.yml

- name: Check the external interfaces and tunnels for drift if a network has any
  ansible.builtin.include_tasks: compare.yml
  when: __external_ports_all.ports | length > 0
