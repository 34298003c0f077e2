# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
security_fixes:
  - >-
    The network modules warn if UDP from source port 53 bypasses a network's ACLs, as on Debian 12 (CVE-2025-0650 in OVN), and
    ``reachability`` finds that path. Upgrade OVN, or set ``dns_mode: none``.
bugfixes:
  - >-
    reachability - no longer confirm isolation that depends on an external interface, a tunnel, another gateway or an unknown address.
    Such an expectation, like one that only source port 53 breaks, now fails the module and ``status``. ``site`` only warns, as does the
    module with the new option ``fail_on_advisory: false``.
  - The network modules warn if an instance with several hosts can miss a gateway failover, as on Debian 12.
