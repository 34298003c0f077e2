# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Check that the collection manages the services and that the task file exists
  ansible.builtin.fail:
    msg: >-
      {{ 'ovn_upgrade_tasks: the file ' ~ __upgrade_tasks_file ~ ' does not exist on the controller. Correct the path.'
         if __common_host.manages_services else 'ovn_manage_services is false on this host. Upgrade OVN with the tool that manages it.' }}
      Nothing was changed.
  when: not __common_host.manages_services or __upgrade_has_tasks and __upgrade_tasks_file is not file

- name: Resume an interrupted upgrade
  ansible.builtin.import_tasks: step.yml
  vars:
    __upgrade_step: resume
    __upgrade_title: Complete any upgrade step that was interrupted

- name: Read versions and health, and try the schema conversion on a copy
  overlay.ovn.upgrade_info:
    central: "{{ __upgrade_central }}"
    chassis: "{{ __upgrade_chassis }}"
    rollback: "{{ ovn_upgrade_rollback }}"
    manage_packages: "{{ __common_host.manages_packages }}"
    backup_folder: "{{ __common_run.backup_dir }}"
    timeout: "{{ ovn_upgrade_timeout }}"
  register: __upgrade_host

- name: Read which chassis are gateways and which are evacuated
  overlay.ovn.chassis_membership_info:
    nb_connection: "{{ __common_db.northbound }}"
    sb_connection: "{{ __common_db.southbound }}"
  register: __upgrade_membership
  # The plan reports a failure, after the health problems that may have caused it.
  failed_when: false
  run_once: true
  delegate_to: "{{ __common_db.host }}"
  environment: "{{ __common_db.credentials }}"

- name: Plan the remaining upgrade steps
  ansible.builtin.set_fact:
    __upgrade_planned: >-
      {{ hostvars | overlay.ovn.host_values(ansible_play_hosts_all, '__upgrade_host', 'state') | overlay.ovn._upgrade_plan(
           __upgrade_membership, now(true, '%Y%m%dT%H%M%SZ'),
           rollback=ovn_upgrade_rollback | overlay.ovn._bool('ovn_upgrade_rollback'), procedure=ovn_upgrade_procedure,
           batch_size=ovn_upgrade_batch_size | int, stop_after=ovn_upgrade_stop_after, tasks=ovn_upgrade_tasks,
           ignore_chassis=ovn_upgrade_ignore_chassis | overlay.ovn.names,
           tasks_content=lookup('ansible.builtin.file', __upgrade_tasks_file) if __upgrade_has_tasks else '[]',
           ha_chassis_groups=ovn_evacuate_ha_chassis_groups | default([]) | overlay.ovn.names,
           router_ports=ovn_evacuate_router_ports | default([]) | overlay.ovn.names,
           tls=ovn_tls | default(none) is none or __common_db.tls) }}
  run_once: true
  # The inventory may call the controller 127.0.0.1.
  delegate_to: "{{ hostvars.localhost.inventory_hostname }}"
  delegate_facts: true
  vars:
    ansible_become: false

- name: Fail if the upgrade is not safe
  ansible.builtin.fail:
    msg: "{{ __upgrade_plan.errors + ['No upgrade step was started.'] }}"
  when: __upgrade_plan.errors | length > 0
  run_once: true

- name: Show the upgrade plan
  ansible.builtin.debug:
    msg: "{{ __upgrade_plan.summary }}"
  changed_when: ansible_check_mode and __upgrade_plan.hosts | length > 0
  run_once: true
