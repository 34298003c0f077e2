# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Run this role once. It validates the whole inventory, regardless of --limit.
- name: Find a working central host among the hosts excluded from this play
  ansible.builtin.import_role:
    name: overlay.ovn.common
    tasks_from: find_central

- name: Validate the hosts, uplinks, networks and instances of the inventory
  overlay.ovn._plan:
    step: plan.validation.inventory
