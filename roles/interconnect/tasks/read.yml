# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Several inventories share the database hosts, so all tasks reach them by delegation.
- name: Read the state of the interconnection database hosts
  overlay.ovn.interconnect_database_info:
  loop: "{{ __interconnect_settings.database_hosts }}"
  delegate_to: "{{ item }}"
  run_once: true
  # The planning steps handle failed and unreachable hosts.
  ignore_errors: true  # noqa: ignore-errors
  register: __interconnect_databases
