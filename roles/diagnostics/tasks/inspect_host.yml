# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Failures are collected here and reported together by report_status.yml.
- name: Inspect the OVN daemons, tunnels and disks
  overlay.ovn.health_info:
    gather: >-
      {{ ((['northd', 'backup', 'disks'] if inventory_hostname in __common_hosts.central else [])
          + (['controller', 'vswitchd', 'switch', 'disks'] if __diagnostics_in_service else []))
         | difference([] if __common_host.manages_services else ['northd', 'controller', 'vswitchd']) }}
    mtus: "{{ hostvars[__common_hosts.central[0]].__diagnostics_mtus | default([]) }}"
    ovs_connection: "{{ ovn_ovs_connection | default(omit) }}"
    backup_folder: "{{ __common_run.backup_dir }}"
    wait_timeout: "{{ ovn_status_wait }}"
  when: not __diagnostics_contact.unreachable | default(false)
  register: __diagnostics_health
  ignore_errors: true
  ignore_unreachable: true

- name: Check the expiry of the certificates
  ansible.builtin.import_tasks: certificates.yml
  when: (ovn_tls | default(none) is none or __common_db.tls) and __diagnostics_reachable

- name: Check the optional features that the host uses
  ansible.builtin.include_role:
    name: overlay.ovn.{{ __diagnostics_role }}
    tasks_from: status
    apply:
      ignore_errors: true
      ignore_unreachable: true
  loop: "{{ hostvars | overlay.ovn._status_roles(inventory_hostname) if __diagnostics_reachable else [] }}"
  loop_control:
    loop_var: __diagnostics_role
