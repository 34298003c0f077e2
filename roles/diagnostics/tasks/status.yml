# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Find the addresses of the central hosts
  ansible.builtin.import_tasks: facts.yml

- name: Read chassis, networks and NICs from the databases
  overlay.ovn._plan:
    step: plan.status.read_databases
  run_once: true
  delegate_to: "{{ __common_db.host }}"
  environment: "{{ __common_db.credentials }}"
