# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Former name of warm_neighbours.
- name: Populate the neighbour (ARP and NDP) caches of the logical routers
  ansible.builtin.import_tasks: warm_neighbours.yml
