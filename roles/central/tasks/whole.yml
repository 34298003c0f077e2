# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Before certificates are rotated.
- name: Read the database state
  ansible.builtin.import_tasks: plan.yml

- name: Check that the databases are healthy and use TLS
  ansible.builtin.assert:
    that: __common_db.tls and __central_plan.serving and not (__central_plan.moves or __central_plan.failing or __central_plan.rejoins)
    fail_msg: >-
      {{ 'TLS is not enabled (ovn_tls), so there is nothing to rotate' if not __common_db.tls
         else 'These RAFT members are down: ' ~ __central_plan.failing | join(', ') ~ '. Start them first' if __central_plan.failing
         else 'The databases do not match the inventory. Run the site playbook first' }}. Nothing was changed.
    quiet: true
  run_once: true
