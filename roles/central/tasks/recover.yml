# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Sets __central_rebuild, for rebuild.yml. Writes nothing.
- name: Read the database state
  ansible.builtin.import_tasks: gather.yml
  vars:
    central_logs: true

- name: Select the cluster member with the most recent RAFT log
  ansible.builtin.set_fact:
    __central_rebuild: "{{ __central_looked.results | overlay.ovn.cluster_rebuild }}"
  run_once: true

- name: Require the user to confirm the database cluster recovery
  ansible.builtin.import_tasks: confirm.yml
