# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Validate and plan the NIC changes
  overlay.ovn._plan:
    step: plan.nics.prepare
  register: __instance_nic_planned
  run_once: true
  delegate_to: "{{ __common_db.host or inventory_hostname }}"
  environment: "{{ __common_db.credentials }}"

- name: Apply the NIC changes
  block:
    - name: Detach deleted NICs, write the logical ports and attach the other NICs
      ansible.builtin.include_tasks: "{{ __instance_nic_file }}"
      loop: "{{ __instance_nic_planned.tasks }}"
      loop_control:
        loop_var: __instance_nic_file
  # This comes last so that the instances do not wait for it.
  always:
    - name: Copy the history of network changes to all central hosts
      ansible.builtin.include_role:
        name: overlay.ovn.common
        tasks_from: replicate_history
      when: "'ports.yml' in __instance_nic_planned.tasks and __instance_nic_made.backup_file is defined"
      run_once: true
