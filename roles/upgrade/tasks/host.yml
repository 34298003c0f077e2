# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Begin the maintenance of the host
  ansible.builtin.import_tasks: step.yml
  vars:
    __upgrade_step: begin_maintenance
    __upgrade_title: Record the start of the host's maintenance
    __upgrade_options:
      evacuate: "{{ inventory_hostname in __upgrade_plan.evacuate }}"

- name: Move the gateways to other hosts
  overlay.ovn.chassis_membership:
    name: "{{ __upgrade_host.state.settings['system-id'] }}"
    state: evacuated
    ha_chassis_groups: "{{ ovn_evacuate_ha_chassis_groups | default(omit) }}"
    router_ports: "{{ ovn_evacuate_router_ports | default(omit) }}"
    wait: true
    wait_timeout: "{{ ovn_upgrade_timeout }}"
    nb_connection: "{{ __common_db.northbound }}"
    sb_connection: "{{ __common_db.southbound }}"
  when: __upgrade_result.maintenance and inventory_hostname in __upgrade_plan.evacuate
  delegate_to: "{{ __common_db.host }}"
  environment: "{{ __common_db.credentials }}"

- name: Run the custom task file set in ovn_upgrade_tasks
  ansible.builtin.include_tasks: "{{ __upgrade_tasks_file }}"
  when: __upgrade_result.maintenance and __upgrade_has_tasks

- name: Restart Open vSwitch
  ansible.builtin.import_tasks: step.yml
  vars:
    __upgrade_step: switch
    __upgrade_title: Restart Open vSwitch if it is outdated, keeping its flows

- name: Check the health of OVN before the host becomes a gateway again
  ansible.builtin.import_tasks: verify.yml
  vars:
    __upgrade_verified: "{{ __upgrade_phase.verify[ansible_play_batch | first] }}"

- name: Move the gateways back to the host
  overlay.ovn.chassis_membership:
    name: "{{ __upgrade_host.state.settings['system-id'] }}"
    wait: true
    wait_timeout: "{{ ovn_upgrade_timeout }}"
    nb_connection: "{{ __common_db.northbound }}"
    sb_connection: "{{ __common_db.southbound }}"
  when: __upgrade_result.maintenance and inventory_hostname in __upgrade_plan.evacuate
  delegate_to: "{{ __common_db.host }}"
  environment: "{{ __common_db.credentials }}"

- name: End the maintenance of the host
  ansible.builtin.import_tasks: step.yml
  vars:
    __upgrade_step: end_maintenance
    __upgrade_title: Record the end of the host's maintenance
