# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Read the state of the interconnection databases
  ansible.builtin.import_tasks: read.yml

- name: Read whether ovn-ic is active or on standby
  ansible.builtin.command:
    argv: [ovn-appctl, --timeout=10, --target=ovn-ic, status]
  register: __interconnect_running
  changed_when: false
  failed_when: false
  check_mode: false

- name: Read the state of the peerings with other sites
  overlay.ovn.interconnect_info:
    nb_connection: "{{ __common_db.central.admin.northbound }}"
    sb_connection: "{{ __common_db.central.admin.southbound }}"
    timeout: 10
  when: inventory_hostname == __common_db.central_host
  register: __interconnect_info
  environment: "{{ __interconnect_settings.credentials }}"
