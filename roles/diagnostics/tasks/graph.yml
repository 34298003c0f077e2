# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Draw a diagram of the networks and their hosts
  overlay.ovn._plan:
    step: plan.diagnostics.draw
  run_once: true
  delegate_to: "{{ __common_db.host }}"
  environment: "{{ __common_db.credentials }}"

- name: Write the topology diagram to a file
  ansible.builtin.import_tasks: write_output.yml
