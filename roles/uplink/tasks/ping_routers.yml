# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# A router may not find its gateway until it receives a packet from outside (canonical/lxd#11492). If the host has no route to the
# router (exit status 2), the uplink options ipv4_gateway_hwaddr and ipv6_gateway_hwaddr help.
- name: Ping the logical routers to populate their ARP and NDP caches
  ansible.builtin.command:
    argv: "{{ ['ping', '-n', '-q', '-c', '1', '-W', '1'] + item.through + [item.address] }}"
  loop: "{{ query('overlay.ovn._settings', 'settings.uplinks:Uplinks.pings')[0] }}"
  loop_control:
    label: "{{ item.address }}"
  register: __uplink_result
  changed_when: false
  failed_when: false
  until: __uplink_result.rc | default(2) in [0, 2] or item.optional
  retries: 4
  delay: 1
