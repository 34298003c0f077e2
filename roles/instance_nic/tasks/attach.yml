# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Determine which instance interfaces each host must have
  ansible.builtin.import_tasks: wanted.yml
  vars:
    instance_nic_made: "{{ __instance_nic_ports }}"

# An instance that does not run keeps nobody else from the network: whoever can be served is, then the others are named.
- name: Attach the NICs to their instances
  ansible.builtin.include_tasks: host.yml
  when:
    - inventory_hostname in __instance_nic_hosts | default([inventory_hostname])
    - not __common_host.missing
    - not __instance_nic_bridge_coming

- name: Find NICs that moved between hosts
  ansible.builtin.set_fact:
    __instance_nic_settled: "{{ __common_assigned.nics | overlay.ovn.nics_that_moved(hostvars, ansible_play_hosts, __common_nic_places) }}"
  run_once: true

- name: Bind the logical ports of moved NICs to their new chassis
  overlay.ovn.networks:
    network_nics: "{{ __instance_nic_settled.moving }}"
    nb_connection: "{{ __common_db.northbound }}"
    sb_connection: "{{ __common_db.southbound }}"
    wait: "{{ __common_run.wait }}"
    wait_timeout: "{{ ovn_wait_timeout | default(omit) }}"
  when: __instance_nic_settled.moving | length > 0
  register: __instance_nic_rebound
  run_once: true
  delegate_to: "{{ __common_db.host }}"
  environment: "{{ __common_db.credentials }}"

- name: Complete the NIC migrations and verify that the NICs are attached
  block:
    - name: Detach migrated NICs from their old host and wait for the remaining NICs to come up
      overlay.ovn.nics:
        ovs_connection: "{{ ovn_ovs_connection | default(omit) }}"
        nics: "{{ __instance_nic_served + __instance_nic_moved }}"
        integration_bridge: "{{ ovn_integration_bridge | default(omit) }}"
        wait: "{{ __common_run.wait != 'none' }}"
        wait_timeout: "{{ ovn_wait_timeout | default(omit) }}"
      register: __instance_nic_let_go
      when:
        - __instance_nic_moved | length > 0 or __instance_nic_may_be_down
        - __instance_nic_moved | length > 0 or __instance_nic_awaited
        - not __common_host.missing

    - name: Delete the old logical ports of NICs that moved to another network
      overlay.ovn.networks:
        network_nics: "{{ __instance_nic_settled.left }}"
        nb_connection: "{{ __common_db.northbound }}"
      when: __instance_nic_settled.left | length > 0
      register: __instance_nic_forgotten
      run_once: true
      delegate_to: "{{ __common_db.host }}"
      environment: "{{ __common_db.credentials }}"
  always:
    # site.yml has more to do first.
    - name: Report NICs that could not be attached
      ansible.builtin.include_tasks: report_unserved.yml
      when: not __instance_nic_told_later | default(false)
