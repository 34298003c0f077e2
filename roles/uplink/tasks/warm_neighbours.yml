# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# A router may not find its gateway before something from outside has spoken to it (canonical/lxd#11492). What answers is no matter, and
# where the host has no way to the router there is none: then ipv4_gateway_hwaddr and ipv6_gateway_hwaddr of the uplink help.
- name: Ping the logical routers to populate their ARP and NDP caches
  ansible.builtin.command:
    argv: "{{ ['ping', '-n', '-q', '-c', '1', '-W', '1'] + item.through + [item.address] }}"
  loop: "{{ __uplink_lessons }}"
  loop_control:
    label: "{{ item.address }}"
  when:
    - __uplink_is_gateway
    - not ansible_check_mode
    - ovn_state | default('present') == 'present'
  register: __uplink_taught
  changed_when: false
  failed_when: false
  # 2: there is no way from here. The managed bridge of a standby gateway has no router that could answer.
  until: >-
    __uplink_taught.rc | default(2) in [0, 2]
    or __common_hosts.gateways | length > 1 and item.through | intersect(__uplink_managed | map(attribute='parent')) | length > 0
  retries: 4
  delay: 1
