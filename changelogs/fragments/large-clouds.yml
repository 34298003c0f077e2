# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - networks - a NIC, a network or a rule of an ACL is changed without a pass over the rules, ports or DNS records of the whole cloud.
  - networks - large documents take a third less memory, and with ``--diff`` only the rows that are shown are put into words.
  - network, networks - a warning says where a chassis of O(overlay.ovn.network#module:chassis_absent) stays as the last gateway.
bugfixes:
  - networks - many new networks in a large cloud took two passes over its largest tables for each.
