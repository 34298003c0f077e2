# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
release_summary: >-
  Established connections now survive planned gateway moves on the kernel datapath. A NIC on a physical network can be a firewall's trunk,
  or migrate with its virtual machine. Update before your next maintenance, because in 1.0.0 and earlier, an unreachable host could let
  ``upgrade``, ``teardown``, ``rotate``, ``decommission``, ``site``, ``central_restore`` and ``central_recover`` continue to make changes
  after a failure. Inventories and playbooks of 1.0.0 need no changes.
