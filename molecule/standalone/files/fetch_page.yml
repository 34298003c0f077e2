# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The file for ovn_upgrade_tasks, which run while the host is evacuated.
- name: Fetch a page from the instance
  ansible.builtin.command: ip netns exec c1 curl -4 --silent --max-time 4 --retry 10 --retry-all-errors http://www.example.com/evacuated
  changed_when: false
  when: inventory_hostname == 'host1'
