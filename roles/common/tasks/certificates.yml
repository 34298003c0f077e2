# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Kept for playbooks that use this entry point.
- name: Check the expiry dates of the host certificates
  ansible.builtin.import_role:
    name: overlay.ovn.diagnostics
    tasks_from: certificates
