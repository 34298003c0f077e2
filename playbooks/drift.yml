# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# List the differences between the inventory, the northbound database and the hosts, with the owner of each row where it is known.
# Fails if there is any difference, so it can be used for monitoring. Changes nothing, even without --check.
- name: Validate the command line and inventory
  hosts: "{{ lookup('overlay.ovn._settings', 'hosts.everyone') }}"
  tags: [always]
  gather_facts: false
  strategy: &linear "{{ lookup('overlay.ovn._settings', 'run.strategy') }}"
  tasks:
    - name: Validate tags, host limit and inventory groups
      ansible.builtin.import_role:
        name: overlay.ovn.common
        tasks_from: selected

- name: Inspect the OVN databases
  hosts: "{{ ovn_central_group | default('ovn_central') }}:{{ ovn_chassis_group | default('ovn_chassis') }}"
  gather_facts: false
  strategy: *linear
  tasks:
    # Unreachable hosts are named in the report.
    - name: Gather host addresses and MTUs
      overlay.ovn._builtin:
        module: setup
        args:
          gather_subset: ["!all", min, network]
      ignore_unreachable: true
      any_errors_fatal: false

    - name: Read the state of the databases
      ansible.builtin.import_role:
        name: overlay.ovn.common
        tasks_from: read_status
      vars:
        common_strangers: true

    - name: Compare the inventory with the databases
      ansible.builtin.import_role:
        name: overlay.ovn.network
        tasks_from: drift

- name: Compare the chassis hosts with the inventory
  hosts: "{{ ovn_chassis_group | default('ovn_chassis') }}"
  gather_facts: false
  strategy: *linear
  tasks:
    - name: Find the evacuated chassis
      ansible.builtin.import_role:
        name: overlay.ovn.common
        tasks_from: evacuated
      run_once: true

    - name: Skip evacuated hosts
      ansible.builtin.meta: end_host
      when: inventory_hostname in __common_evacuated

    - name: Compare gateway uplinks with the inventory
      ansible.builtin.import_role:
        name: overlay.ovn.uplink
        tasks_from: drift

    - name: Find the hosts that use optional features
      overlay.ovn._plan:
        step: plan.feature_inspection.select_for_drift
      run_once: true

    - name: Compare optional features with the inventory
      overlay.ovn._plan:
        step: plan.feature_inspection.drift
      register: __common_feature_drift
      ignore_unreachable: true
      any_errors_fatal: false

    - name: Compare instance interfaces with the inventory
      ansible.builtin.import_role:
        name: overlay.ovn.instance_nic
        tasks_from: drift

- name: Report configuration drift
  hosts: "{{ ovn_central_group | default('ovn_central') }}:{{ ovn_chassis_group | default('ovn_chassis') }}"
  gather_facts: false
  strategy: *linear
  tasks:
    - name: List the differences between the inventory and the deployment
      ansible.builtin.import_role:
        name: overlay.ovn.diagnostics
        tasks_from: drift
