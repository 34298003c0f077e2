# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Incus runs on host1 and LXD on host2.
all:
  children:
    ovn_central:
      hosts:
        host1:
    ovn_chassis:
      hosts:
        host1: {ansible_host: 198.18.0.11, ovn_encap_ip: 198.18.0.11, lab_image: full, lab_packages: [incus-base, nftables]}
        host2: {ansible_host: 198.18.0.12, ovn_encap_ip: 198.18.0.12, lab_image: full, lab_packages: [lxd, nftables, dnsmasq-base]}
    ovn_lxd:
      hosts:
        host1:
        host2:
    lxd_only:
      hosts:
        host2:
    lab:
      children:
        ovn_chassis:
      hosts:
        outside: {ansible_host: 198.18.0.1, lab_image: base, lab_wire: [198.18.1.1/24, "fd42:18:1::1/64"]}
