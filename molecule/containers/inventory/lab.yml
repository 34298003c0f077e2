# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
lab:
  vars:
    ansible_become: false
    lab_image: full
  hosts:
    outside: {ansible_host: 198.18.0.1, lab_packages: [dnsmasq-base]}
  children:
    runtimes:
      vars:
        lab_packages: [busybox-static, dnsmasq-base, docker-cli, docker-compose, docker.io, iptables, nftables, podman, runc, ufw]
      hosts:
        host1: {ansible_host: 198.18.0.11}
        host2: {ansible_host: 198.18.0.12}
