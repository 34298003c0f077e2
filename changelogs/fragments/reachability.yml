# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
security_fixes:
  - >-
    reachability - ``reachable: false`` and ``only`` passed although packets were delivered in one direction, although only a port, gateway
    or backend was down, or although the target was exposed through link-local addresses, broadcast, multicast or the router.
bugfixes:
  - reachability - detect replies that are lost because of ``allow-stateless`` rules.
  - reachability - trace a connection from a backend to its own forward or load balancer with the listen address as the source.
  - reachability - respect prefix lengths in ``port_security``, which ``ovn-trace`` ignores.
minor_changes:
  - reachability - warn if a sender without port security can open a forbidden connection by forging its source address.
