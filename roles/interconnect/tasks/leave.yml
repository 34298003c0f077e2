# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Read the state of the interconnection databases
  ansible.builtin.import_tasks: read.yml

- name: Plan the removal of the site from the interconnection databases
  ansible.builtin.import_tasks: plan.yml

- name: Stop ovn-ic on all central hosts
  overlay.ovn.interconnect_daemon:
    state: absent
  loop: "{{ __common_hosts.central | reject('in', __common_hosts.lost) }}"
  delegate_to: "{{ item }}"
  run_once: true

- name: Delete the peerings with other sites, the learned routes and the remote chassis
  overlay.ovn.interconnect:
    state: absent
    force: "{{ ovn_interconnect_force }}"
    nb_connection: "{{ __common_db.central.admin.northbound }}"
    sb_connection: "{{ __common_db.central.admin.southbound }}"
  register: __interconnect_applied
  run_once: true
  delegate_to: "{{ __common_db.central_host }}"
  environment: "{{ __interconnect_settings.credentials }}"

- name: Disable interconnection on the gateways
  ansible.builtin.import_tasks: former_gateways.yml

- name: Revoke the site's access to the interconnection databases
  ansible.builtin.import_tasks: databases.yml

- name: Warn that the interconnection databases may still trust this site
  overlay.ovn._plan:
    step: plan.summary.notice
    text: >-
      The inventory lists no hosts in the group ovn_interconnect, so this site's access to the interconnection databases was not revoked.
      To revoke it, set the site's name to null in ovn_interconnect_trusted_sites of a site that manages the databases.
  when: __interconnect_settings.database_hosts | length == 0 and __interconnect_applied is changed
  run_once: true
