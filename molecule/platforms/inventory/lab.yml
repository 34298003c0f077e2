# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# This inventory only builds the hosts. The tests reach them over SSH, with the inventory of the README.
lab:
  vars:
    lab_image: base
  hosts:
    outside: {ansible_host: 198.18.0.1, lab_wire: [198.18.1.1/24], lab_packages: [dnsmasq-base]}
  children:
    imitations:
      hosts:
        host1:
          ansible_host: 198.18.0.11
          lab_packages: [createrepo-c, dnf, dnsmasq-base, firewalld, network-manager, python3-venv, rpm]
        host2:
          ansible_host: 198.18.0.12
          lab_packages: [busybox-static, libnss-resolve, netplan.io, systemd-resolved, ufw]
