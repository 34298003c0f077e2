# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Check which required packages are installed
  ansible.builtin.import_tasks: package_facts.yml

- name: Check whether the northbound database file exists
  ansible.builtin.stat:
    path: /var/lib/ovn/ovnnb_db.db
  register: __common_database
  when: __common_host.manages_services
