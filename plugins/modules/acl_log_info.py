#!/usr/bin/python
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: acl_log_info
short_description: Read the ACL log entries of a chassis
version_added: 0.1.0
description:
  - Returns the newest ACL log entries from the log file of ovn-controller and its rotated copies, which may be compressed with gzip.
  - Memory use depends on O(limit), but not on the size of the log.
  - To merge the entries of all chassis and add ACL and instance names, use the C(overlay.ovn.acl_log) playbook.
author:
  - overlay.ovn contributors (@overlay-ovn)
extends_documentation_fragment:
  - overlay.ovn.attributes.info
attributes:
  action_group:
    description: Use C(group/overlay.ovn.ovn) in C(module_defaults) to set defaults for all modules of this collection.
    support: full
    membership:
      - overlay.ovn.ovn
options:
  path:
    description:
      - The path of the log file of ovn-controller, or of a syslog file with its messages.
    type: path
    default: /var/log/ovn/ovn-controller.log
  since:
    description:
      - The time of the oldest log entry to return. Give an age such as V(30s), V(10m), V(2h) or V(1d), or an ISO 8601 time such as
        V(2026-03-01T14:30). A time without an offset is in UTC.
    type: str
  until:
    description:
      - The time of the newest log entry to return, as an age or an ISO 8601 time. A date includes that whole day (UTC).
    type: str
  names:
    description:
      - Return only entries of OVN ACL rows whose name matches one of these shell-style patterns.
    type: list
    elements: str
  endpoints:
    description:
      - Return only entries whose source or destination is in this list. Each item is a MAC address, or a MAC address and an IP address
        separated by a space.
    type: list
    elements: str
  limit:
    description:
      - The maximum number of log entries to return, from V(1) to V(100000). If more entries match, the newest ones are returned.
    type: int
    default: 100
  summary:
    description:
      - Whether to return RV(log_groups) instead of RV(log_entries). O(limit) then counts groups.
      - To bound memory use, at most 10000 groups of denied packets and 10000 of other packets are counted, or O(limit) if that is higher.
    type: bool
    default: false
    version_added: 2.0.0
  timeout:
    description:
      - The maximum time for reading the log files, in seconds.
    type: int
    default: 600
seealso:
  - module: overlay.ovn.network_acl
"""

EXAMPLES = r"""
- name: Read the ACL log entries of the last ten minutes
  overlay.ovn.acl_log_info:
    since: 10m
  register: acl_log
"""

RETURN = r"""
log_entries:
  description: The matching log entries, oldest first. Fields that do not apply to a packet's protocol are null.
  returned: success, unless O(summary=true)
  type: list
  elements: dict
  sample:
    - time: "2026-03-01T14:30:07.120Z"
      name: overlay_acl_web-ingress-0
      verdict: allow
      protocol: tcp
      source: 10.10.1.2
      destination: 10.10.1.3
      source_mac: "00:16:3e:00:00:02"
      destination_mac: "00:16:3e:00:00:03"
      source_port: 40112
      destination_port: 443
      icmp_type: null
      icmp_code: null
log_groups:
  description:
    - The matching log entries, grouped by rule, verdict, protocol, addresses and destination port. Denials come first, and then the
      groups with the most packets.
    - C(source_ports) is the number of distinct source ports. C(peak_rate) is the most entries that the rule logged within about a
      second. If it reaches the rule's rate limit, entries may be missing.
  returned: success, if O(summary=true)
  type: list
  elements: dict
  version_added: 2.0.0
  sample:
    - name: overlay_acl_web-ingress-0
      verdict: allow
      protocol: tcp
      source: 10.10.1.2
      destination: 10.10.1.3
      source_mac: "00:16:3e:00:00:02"
      destination_mac: "00:16:3e:00:00:03"
      destination_port: 443
      packets: 299
      source_ports: 5
      peak_rate: 12
      last_time: "2026-03-01T14:30:07.120Z"
uncounted_packets:
  description: The number of matching log entries that were not counted, because there were too many groups.
  returned: success, if O(summary=true)
  type: int
  version_added: 2.0.0
skipped_files:
  description: The log files that could not be read completely, each with its C(path) and the C(reason). Entries in these files may be missing.
  returned: success
  type: list
  elements: dict
  sample:
    - path: /var/log/ovn/ovn-controller.log.2.zst
      reason: only gzip compression is supported
truncated:
  description: Whether older matching entries, or further groups, were omitted because of O(limit).
  returned: success
  type: bool
"""

from ansible_collections.overlay.ovn.plugins.module_utils.run import Task, run_module
from ansible_collections.overlay.ovn.plugins.module_utils.tasks.host.acl_log import ARGUMENTS, run_acl_log_info

TASK = Task(ARGUMENTS, run_acl_log_info)


def main() -> None:
    run_module(TASK)


if __name__ == "__main__":
    main()
