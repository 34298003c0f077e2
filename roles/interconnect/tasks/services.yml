# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Prepare new interconnection database hosts
  ansible.builtin.include_tasks: install.yml
  when: __interconnect_settings.unprepared | length > 0
  run_once: true

- name: Plan the changes to the interconnection databases
  ansible.builtin.import_tasks: plan.yml

- name: Apply the changes to the interconnection databases
  ansible.builtin.import_tasks: databases.yml

- name: Configure and start ovn-ic
  overlay.ovn.interconnect_daemon:
    northbound: "{{ __common_db.central.admin.northbound }}"
    southbound: "{{ __common_db.central.admin.southbound }}"
    ic_northbound: "{{ __interconnect_plan.endpoints[0] }}"
    ic_southbound: "{{ __interconnect_plan.endpoints[1] }}"
    ca_certs: "{{ __interconnect_plan.ca_certs + [ovn_interconnect_ca_cert] }}"
    force: "{{ ovn_interconnect_force }}"
  throttle: 1
  register: __interconnect_daemon
