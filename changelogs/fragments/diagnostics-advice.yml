# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - explain playbook - read the recent changes with one module run on each central host, instead of four.
  - graph and site playbooks - print the path of the diagram.
bugfixes:
  - explain playbook, reachability - advise a peering instead of an ACL rule if no route connects the two networks.
  - graph playbook, topology_graph - draw a peering between networks in different rows, such as one with an uplink and one without.
  - validate playbook - report a list from a template file as checked without facts, instead of as not checked.
