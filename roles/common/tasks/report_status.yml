# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Kept for playbooks that use this entry point.
- name: Report the status of the OVN deployment
  ansible.builtin.import_role:
    name: overlay.ovn.diagnostics
    tasks_from: report_status
