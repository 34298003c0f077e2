# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Copy the history of network changes to the other central hosts, if any
  ansible.builtin.include_tasks: copy_history.yml
  when: __common_hosts.central | length > 1 and __common_db.host in __common_hosts.central
  run_once: true
