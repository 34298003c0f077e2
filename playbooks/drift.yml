# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Say what differs between the inventory, the northbound database and the hosts, a line each, and whose it is as far as marks tell.
# Fails where something differs, for monitoring. Never writes anything, also without --check.
- name: Check what the run was started with
  hosts: all:localhost
  tags: [always]
  gather_facts: false
  tasks:
    - name: Refuse a run that would do nothing, or half of it
      ansible.builtin.import_role:
        name: overlay.ovn.common
        tasks_from: selected

- name: Look at the databases
  hosts: "{{ ovn_central_group | default('ovn_central') }}:{{ ovn_chassis_group | default('ovn_chassis') }}"
  gather_facts: false
  tasks:
    # Hosts that do not answer are named in the end.
    - name: Look where the databases are, and how much the tunnels carry
      ansible.builtin.setup:
        gather_subset: ["!all", min, network]
      ignore_unreachable: true

    - name: Read what is there
      ansible.builtin.import_role:
        name: overlay.ovn.common
        tasks_from: read_status
      vars:
        common_strangers: true

    - name: Compare the inventory with it
      ansible.builtin.import_role:
        name: overlay.ovn.network
        tasks_from: drift

- name: Look at the hosts
  hosts: "{{ ovn_chassis_group | default('ovn_chassis') }}"
  gather_facts: false
  tasks:
    - name: Look which chassis were evacuated
      ansible.builtin.import_role:
        name: overlay.ovn.common
        tasks_from: evacuated
      run_once: true

    - name: Leave evacuated hosts alone
      ansible.builtin.meta: end_host
      when: inventory_hostname in __common_evacuated

    - name: Compare the uplinks of the gateways
      ansible.builtin.import_role:
        name: overlay.ovn.uplink
        tasks_from: drift

    - name: Compare their links with what the NICs need
      ansible.builtin.import_role:
        name: overlay.ovn.instance_nic
        tasks_from: drift

- name: Drift
  hosts: "{{ ovn_central_group | default('ovn_central') }}:{{ ovn_chassis_group | default('ovn_chassis') }}"
  gather_facts: false
  tasks:
    - name: Tell it
      ansible.builtin.import_role:
        name: overlay.ovn.common
        tasks_from: drift
