# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Sets __central_rebuild, for rebuild.yml. Writes nothing.
- name: Look at the databases
  ansible.builtin.import_tasks: gather.yml
  vars:
    central_logs: true

- name: See who knows most
  ansible.builtin.set_fact:
    __central_rebuild: "{{ __central_looked.results | overlay.ovn.cluster_rebuild }}"
  run_once: true

- name: Ask whether it is to be done
  ansible.builtin.import_tasks: confirm.yml
