# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
release_summary: >-
  This release makes sites of two or three hosts more reliable, with gateway witnesses, cold standbys and optional failover when an uplink
  loses its carrier. On request, ``site`` opens the required ports in ufw and firewalld (``ovn_host_firewall``), holds the OVN packages
  (``ovn_package_holds``) and keeps DNS zones up to date (``ovn_dns_auto_update``). It also changes the election timer of a running cluster,
  and finds the addresses of cloud servers behind NAT. ``upgrade`` adapts the networks to the new OVN release, ``undo`` and
  ``central_restore`` update published ports, ``status`` tests DHCP, DNS and packet sizes, and tasks send less code to the hosts.
  ``validate`` finds more errors and names their file and line, and ``ovn_serial`` no longer skips hosts with
  ansible-core 2.21 and later. A security fix keeps instances and containers behind a NAT bridge from sending packets into other networks,
  and takes effect when you run ``site`` on all hosts. Read the porting guide first. The update procedure is in
  ``docs/docsite/rst/guide_installation.rst``.
