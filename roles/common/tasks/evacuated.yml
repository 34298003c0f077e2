# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Afterwards, __common_evacuated lists the hosts that the evacuate playbook took out of service.
- name: Detect whether OVN is already deployed and whether it uses TLS
  ansible.builtin.import_tasks: main.yml

- name: Find the evacuated hosts
  ansible.builtin.import_tasks: find_evacuated.yml

- name: Record the evacuated hosts
  ansible.builtin.set_fact:
    __common_evacuated: "{{ query('overlay.ovn._settings', 'stored.evacuated')[0] }}"
