# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Runs on the central hosts, and plans the remaining plays of the instances playbook.
- name: Find the addresses of the central hosts
  ansible.builtin.import_tasks: central_facts.yml

- name: Validate the inventory and find the hosts of the selected instances
  overlay.ovn._plan:
    step: plan.nics.select_instances
  run_once: true
  delegate_to: "{{ __common_db.host }}"
  environment: "{{ __common_db.credentials }}"
