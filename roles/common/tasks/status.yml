# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Kept for playbooks that use this entry point.
- name: Read the status of the OVN deployment
  ansible.builtin.import_role:
    name: overlay.ovn.diagnostics
    tasks_from: status
