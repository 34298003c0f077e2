# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Former name of warm_neighbours.
- name: Warm up the neighbour caches of the routers
  ansible.builtin.import_tasks: warm_neighbours.yml
