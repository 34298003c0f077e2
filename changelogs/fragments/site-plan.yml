# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - site and instances playbooks - the work is planned in Python, so runs are faster and print fewer tasks.
  - site playbook - hosts with many instances can skip Ansible's network facts with ``ovn_gather_network_facts=false``.
bugfixes:
  - roles - a resource list that refers to an undefined variable is an error instead of an empty list.
