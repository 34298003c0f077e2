# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
security_fixes:
  - >-
    The network modules warn if UDP from source port 53 bypasses a network's ACLs, as on Debian 12 (CVE-2025-0650 in OVN), and
    ``reachability`` finds that path. Upgrade OVN, or set ``dns_mode: none``.
  - reachability - no longer confirm isolation that depends on an external interface, a tunnel, another gateway or an unknown address.
breaking_changes:
  - >-
    reachability - because of two security fixes, an expectation of isolation fails the module and ``status`` if UDP from source port 53
    breaks it, or if it depends on a path that cannot be traced. Apply the printed remedy. Traffic does not change. ``site`` only warns,
    as does the module with the new option ``fail_on_advisory: false``.
bugfixes:
  - The network modules warn if an instance with several hosts can miss a gateway failover, as on Debian 12.
