# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# To be run on a central host, before anything is written, in a play of all hosts of the run.
- name: Read the current database listeners
  overlay.ovn.cluster_info:
  register: __central_seen

- name: Check that no chassis would lose its southbound database connection
  ansible.builtin.include_tasks: left.yml
  when: __central_lost | length > 0
  vars:
    __central_southbound: "{{ __central_seen.databases | selectattr('name', 'equalto', 'OVN_Southbound') | first }}"
    # By ovn_central_options it may open no port of its own.
    __central_then: >-
      {{ [('pssl' if __common_db.tls else 'ptcp') ~ ':6642:' ~ __central_listen] if 'sb' in __central_listeners | map(attribute='key')
         else [] }}
    __central_lost: >-
      {{ __central_southbound | overlay.ovn.listeners_lost(
           __central_then, ansible_facts['all_ipv4_addresses'] | default([]) + ansible_facts['all_ipv6_addresses'] | default([])) }}
