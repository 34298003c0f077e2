# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# A router may not find its gateway until it receives a packet from outside (canonical/lxd#11492). If the host has no route to the
# router, the uplink options ipv4_gateway_hwaddr and ipv6_gateway_hwaddr help.
- name: Ping the logical routers to populate their ARP and NDP caches
  overlay.ovn._ping_routers:
    routers: "{{ uplink_routers }}"
  vars:
    uplink_routers: "{{ query('overlay.ovn._settings', 'settings.uplinks:Uplinks.pings')[0] }}"
  when: uplink_routers | length > 0
