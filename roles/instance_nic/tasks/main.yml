# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The collection's playbooks validate the variables once for all hosts, and include apply.yml directly.
- name: Create and attach instance NICs
  ansible.builtin.import_tasks: apply.yml
