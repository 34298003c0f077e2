# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
breaking_changes:
  - >-
    network, network_acl - each logged rule and default action logs at most 100 packets per second on a chassis, because one stream could
    fill the disk. To log more, set ``log_rate_limit`` on the ACL or ``security_acls_default_log_rate_limit`` on the network.
minor_changes:
  - acl_log - the summary names the rules that reached their log rate limit. The groups of ``acl_log_info`` have the new key ``peak_rate``.
