# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Remove former gateways from HA chassis groups and delete obsolete uplinks
  block:
    - name: Remove obsolete gateways and uplinks from the northbound database
      ansible.builtin.import_tasks: left.yml

    - name: Detach hosts from uplinks that they no longer use
      ansible.builtin.import_role:
        name: overlay.ovn.uplink
        tasks_from: left

    - name: Update the optional features that served the detached uplinks
      ansible.builtin.import_role:
        name: overlay.ovn.common
        tasks_from: feature_event
      vars:
        common_event: uplinks_detached
  # A gateway that cannot be removed ends the run, and must not hide these failures.
  always:
    - name: Report NICs that could not be attached
      ansible.builtin.import_role:
        name: overlay.ovn.instance_nic
        tasks_from: report_unserved
