# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Validate the listen address and ovn-ctl options
  overlay.ovn._plan:
    step: plan.central.validate

- name: Compare the backup with the running databases
  overlay.ovn.database_restore:
    name: "{{ item.name }}"
    src: "{{ item.src }}"
    preview: true
  loop: "{{ __central_sources.sources | selectattr('src') }}"
  loop_control:
    label: "{{ item.name }}"
  delegate_to: "{{ item.host | default(inventory_hostname) }}"
  run_once: true
  register: __central_previewed

- name: Show the expected data loss and require confirmation
  overlay.ovn._plan:
    step: plan.central_rebuild.confirm
    previews: "{{ __central_previewed.results | default([]) }}"
  run_once: true
