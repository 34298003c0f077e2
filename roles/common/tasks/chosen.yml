# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Former name of select_hosts.
- name: Select the hosts listed in the variable ovn_hosts
  ansible.builtin.import_tasks: select_hosts.yml
