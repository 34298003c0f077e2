# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Detach deleted NICs from their instances
  ansible.builtin.import_tasks: remove.yml
