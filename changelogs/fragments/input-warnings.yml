# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - networks - add the option ``host_addresses``, which lists addresses that must not be allocated.
  - network_acl, networks, site, validate - warn if an empty list of sources, destinations or ports makes an ACL rule match everything.
bugfixes:
  - site - a router, NIC, forward, load balancer or automatic subnet no longer gets a host's own address. ``site`` and ``validate`` warn about
    ranges, subnets and listen addresses that contain one. A router that already has one keeps it until you exclude it from the uplink's range.
