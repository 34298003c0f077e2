# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Before certificates are rotated.
- name: Look at the databases
  ansible.builtin.import_tasks: plan.yml

- name: Refuse databases that are not as the playbook site leaves them
  ansible.builtin.assert:
    that: __common_tls and __central_plan.serving and not (__central_plan.moves or __central_plan.failing or __central_plan.rejoins)
    fail_msg: >-
      {{ 'ovn_tls is false, so there is nothing to rotate' if not __common_tls
         else 'The cluster lacks ' ~ __central_plan.failing | join(', ') ~ '. Bring that back first' if __central_plan.failing
         else 'The databases are not as the inventory says. Run the playbook site first' }}. Nothing was changed.
    quiet: true
  run_once: true
