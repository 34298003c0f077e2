# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Former name of gather.
- name: Check for OVN packages and the northbound database file
  ansible.builtin.import_tasks: gather.yml
