# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Populate the neighbour (ARP and NDP) caches of the logical routers
  ansible.builtin.import_tasks: ping_routers.yml
