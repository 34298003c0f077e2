# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
all:
  children:
    ovn_central:
      children:
        like_rhel:
    ovn_chassis:
      hosts:
        host4:
          ansible_host: 198.18.0.14
          lab_image: full
          ovn_manage_packages: false
          ovn_manage_services: false
          ovn_ovs_connection: ["unix:/opt/vendor/run/db.sock"]
    like_rhel:
      hosts:
        host1:
        host2:
        host3:
      vars:
        ovn_distribution: RedHat
        ovn_manage_packages: false
