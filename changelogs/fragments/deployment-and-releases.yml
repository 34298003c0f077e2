# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
bugfixes:
  - >-
    playbooks and roles - fail before any change if a host is a chassis or central host of another OVN deployment, instead of taking it
    over. ``ovn_deployment_force`` overrides this.
  - >-
    chassis, upgrade - with OVN 24.03.8, 25.03.3, 25.09.3 and 26.03.1, a gateway that reaches the databases through an Open vSwitch bridge
    now returns after a reboot or a restart of Open vSwitch. The next ``site`` run adds a systemd drop-in and restarts nothing. Upgrades,
    rollbacks and the removal of a chassis no longer leave ``flow-restore-wait`` set.
  - >-
    northbound modules - reject new values that the site's OVN release would misread, such as ``migrate_to`` before 22.06, a subnet in
    a port's ``arp_proxy`` before 23.06, and DHCP options or match fields of a later release. Warnings about ignored keys consider the patch release.
