# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

---
# The hosts for tests/test_lan.py. host3 is the router of the physical networks, and does not run OVN.
all:
  vars:
    ovn_max_gateways: 2  # the benchmark compares both gateways
  children:
    ovn_central:
      hosts:
        host1: {ovn_central_address: 198.18.0.11}
    ovn_chassis:
      hosts:
        host1:
          ansible_host: 198.18.255.11
          ovn_encap_ip: 198.18.0.11
          ovn_uplink_parents: {OFFICE: none}
        host2:
          ansible_host: 198.18.255.12
          ovn_encap_ip: 198.18.0.12
          ovn_uplink_parents: {LAN: eth2}
