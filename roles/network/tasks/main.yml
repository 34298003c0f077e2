# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Report that tasks are skipped because OVN is not set up yet
  ansible.builtin.debug:
    msg: The northbound database on {{ __common_db.central_host }} is not set up yet, so this run skips the networks.
  when: __common_db.missing
  run_once: true

- name: Read the network configuration and NIC locations from the database
  ansible.builtin.include_role:
    name: overlay.ovn.common
    tasks_from: read_document
  when:
    - not __network_judging
    - not __common_document_is_current | default(false)
    - not __common_db.missing
    # Whether there are NICs is known where this was judged before.
    - __common_assigned is not defined or __common_assigned.nics | length > 0 or ovn_state | default('present') == 'absent'
      or __common_remembered.document is not defined
  run_once: true

- name: Group instance NICs by host
  ansible.builtin.import_role:
    name: overlay.ovn.common
    tasks_from: assigned

- name: Apply the network configuration
  ansible.builtin.include_tasks: networks.yml
  when: not __common_db.missing
  run_once: true

- name: Copy the history of network changes to all central hosts
  ansible.builtin.include_role:
    name: overlay.ovn.common
    tasks_from: replicate_history
  when: >-
    __network_made.backup_file is defined
    or __common_run.undo_history and not ansible_check_mode and not __network_judging
    and hostvars | overlay.ovn.host_values(__common_hosts.central, '__central_joined', 'changed') | length > 0
  run_once: true
