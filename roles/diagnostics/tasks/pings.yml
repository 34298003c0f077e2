# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Send test pings from the network namespace of each local instance
  ansible.builtin.command:
    argv: [ip, netns, exec, "{{ item.netns }}", ping, -n, -q, -c, "1", -W, "3", "{{ item.address }}"]
    # Skip instances that have no named network namespace.
    removes: "/run/netns/{{ item.netns }}"
  loop: >-
    {{ hostvars[__common_db.central_host].__diagnostics_planned_pings[inventory_hostname] | default([]) | overlay.ovn._text
       if __diagnostics_reachable else [] }}
  loop_control:
    label: "{{ item.from }} to {{ item.to }}, {{ item.address }}"
  register: __diagnostics_pings
  changed_when: false
  failed_when: false
  check_mode: false
