# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Sets __common_db.detected for all hosts and later plays. common_root: whether the playbook needs root on central hosts even without TLS.
- name: Read the configuration of the central hosts
  overlay.ovn.cluster_info:
    configuration_only: true
    options_file: "{{ lookup('overlay.ovn._settings', 'db.options_files')[item] or omit }}"
    connection_address: "{{ lookup('overlay.ovn._settings', 'db.connection_addresses')[item] | default(omit) }}"
  loop: "{{ lookup('overlay.ovn._settings', 'db.options_files') | list }}"
  # The first host that uses TLS decides, so the remaining hosts are skipped if it knows them by their connection addresses.
  when: >-
    item == lookup('overlay.ovn._settings', 'db.options_files') | first
    or not (__common_inspected.skipped | default(false) or __common_inspected.configuration.transport | default('') == 'tls'
            and lookup('overlay.ovn._settings', 'db.connection_addresses').values() | list
                is subset(__common_inspected.configuration.members | default([])))
  register: __common_inspected
  delegate_to: "{{ item }}"
  run_once: true
  # This also covers unreachable hosts: see Recorder.run() in plugins/plugin_utils/summary.
  ignore_errors: true  # noqa: ignore-errors

- name: Record the detected TLS setting and a working central host
  overlay.ovn._plan:
    step: plan.detection.record
    results: "{{ __common_inspected.results | default([]) }}"
    root: "{{ common_root | default(omit) }}"
  run_once: true
