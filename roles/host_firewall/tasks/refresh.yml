# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Update the rules after the other roles
  ansible.builtin.import_tasks: present.yml
