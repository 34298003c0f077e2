# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Read the database state
  ansible.builtin.import_tasks: gather.yml

- name: Check that the databases are healthy and use TLS
  overlay.ovn._plan:
    step: plan.central.allow_rotation
  run_once: true
