# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Check which OVN packages are installed
  ansible.builtin.import_role:
    name: overlay.ovn.common
    tasks_from: gather

- name: Find the files of the central services
  overlay.ovn._plan:
    step: plan.central_removal.host
  register: __central_absent

- name: Stop the optional features that run beside the databases
  ansible.builtin.import_role:
    name: overlay.ovn.common
    tasks_from: feature_event
  vars:
    common_event: central_stopping

- name: Stop the central services and delete their databases, configuration and certificate
  overlay.ovn._host_config:
    config: "{{ __central_absent.config }}"
