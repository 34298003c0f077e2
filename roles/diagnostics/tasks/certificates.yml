# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Kept for playbooks that use this entry point.
- name: Inspect the host, including its certificates
  ansible.builtin.import_tasks: inspect_host.yml
