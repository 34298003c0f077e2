# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
lab:
  vars:
    ansible_become: false
    lab_image: base
    lab_packages: [dnsmasq-base, iptables, libnss-resolve, systemd-resolved, ufw]
  hosts:
    host1:
    # Joins only for the last tests.
    host2: {ansible_host: 198.18.0.12, lab_image: full}
    outside: {ansible_host: 198.18.0.1, lab_wire: [198.18.1.1/24, "fd42:18:1::1/64"]}
