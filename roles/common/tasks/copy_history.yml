# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The network change is already applied, so a host that cannot store the history must not fail the run. It catches up with the next change.
- name: Copy the history of network changes to all central hosts
  run_once: true
  ignore_unreachable: true
  ignore_errors: true  # noqa: ignore-errors
  diff: false
  vars:
    __common_replicas: "{{ __common_hosts.central | reject('in', __common_hosts.lost + [__common_db.host]) | list }}"
  block:
    - name: Export the latest history of network changes
      overlay.ovn.undo_history:
        path: "{{ __common_run.undo_dir }}"
        export: true
      delegate_to: "{{ __common_db.host }}"
      register: __common_history

    - name: Copy the history of network changes to the other central hosts
      overlay.ovn.undo_history:
        path: "{{ __common_run.undo_dir }}"
        keep: "{{ __common_run.undo_keep }}"
        records: "{{ __common_history.records | default({}) }}"
        export: true
      loop: "{{ __common_replicas }}"
      delegate_to: "{{ item }}"
      register: __common_history_copies

    - name: Synchronize the history of network changes between the central hosts
      overlay.ovn.undo_history:
        path: "{{ __common_run.undo_dir }}"
        keep: "{{ __common_run.undo_keep }}"
        records: "{{ __common_missed }}"
      loop: "{{ [__common_db.host] + __common_replicas if __common_missed else [] }}"
      delegate_to: "{{ item }}"
      vars:
        __common_missed: "{{ __common_history_copies.results | default([]) | map(attribute='records', default={}) | combine }}"
