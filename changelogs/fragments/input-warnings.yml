# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - networks - add the option ``host_addresses``, which lists addresses that must not be allocated.
  - network_acl, networks, site, validate - warn if an empty list of sources, destinations or ports makes an ACL rule match everything.
bugfixes:
  - site - a router, NIC, forward, load balancer or automatic subnet no longer gets a host's own address. ``site`` and ``validate`` warn
    about ranges, subnets and listen addresses that contain one.
breaking_changes:
  - site playbook - if it warns that an uplink's range contains a host's own address, exclude that address from the range. A router that
    already has the address keeps it until then.
