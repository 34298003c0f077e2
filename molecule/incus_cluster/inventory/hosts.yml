# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The tests select the hosts to connect with ovn_lxd_group.
all:
  children:
    ovn_central:
      hosts:
        host1:
    ovn_chassis:
      hosts:
        host1: {ansible_host: 198.18.0.11, ovn_encap_ip: 198.18.0.11}
        host2: {ansible_host: 198.18.0.12, ovn_encap_ip: 198.18.0.12}
      vars:
        lab_image: full
        lab_packages: [incus-base, nftables]
    host2_only:
      hosts:
        host2:
    lab:
      children:
        ovn_chassis:
