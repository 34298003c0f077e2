# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Adapts the example of the containers scenario to the kernel lab.
ovn_chassis:
  vars:
    ansible_become: false
  hosts:
    host1: {ansible_host: 198.18.255.11, ovn_encap_ip: 198.18.0.11, ovn_central_address: 198.18.0.11}
    host2: {ansible_host: 198.18.255.12, ovn_encap_ip: 198.18.0.12}
