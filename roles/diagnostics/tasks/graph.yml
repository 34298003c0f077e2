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

- name: Show the path of the diagram
  ansible.builtin.debug:
    msg: Wrote the diagram {{ __diagnostics_output.path }}
  when: not ansible_check_mode
  run_once: true
