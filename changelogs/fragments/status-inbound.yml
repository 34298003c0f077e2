# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - status playbook - the new check ``inbound-path`` follows a test connection from the uplink to a target of each forward and load
    balancer. Instances do not receive it.
  - status playbook - print a short report. All tables are available with ``-v``, and under ``details`` in the JSON file.
  - status playbook - do not send test packets that a declared ACL denies, so that they write no ACL log entries.
  - support playbook - include the firewall rules and routing rules of each host.
  - health_info - add the option ``namespaces`` to detect stopped instances.
bugfixes:
  - status playbook - a stopped instance, or one whose own firewall drops pings, is a warning instead of an error.
  - status playbook - report a managed bridge whose host has no default route or resolves no outside names, a silent address in
    ``ovn_status_outside`` on sites without namespaces, and a single instance without outside access.
  - status playbook - report the loss of all outside traffic as ``router-path`` instead of a DNS fault, name a host route that overlaps a
    managed bridge, and do not attribute one network's lost pings to the path of another.
  - drift playbook - a stopped instance whose network namespace no longer exists is no drift.
