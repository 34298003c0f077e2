# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Look for the packages
  ansible.builtin.import_tasks: look.yml

- name: Look for the northbound database
  ansible.builtin.stat:
    path: /var/lib/ovn/ovnnb_db.db
  register: __common_database
  when: __common_manages_services
