# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Wait for the databases and ovn-northd
  ansible.builtin.import_tasks: plan.yml
  vars:
    central_wait_for: all
