# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# What is on a host is what the database says: the inventory may be ahead of it.
- name: Read the network configuration and NIC locations from the database
  ansible.builtin.include_role:
    name: overlay.ovn.common
    tasks_from: read_document

- name: Check that stopping ovn-controller would not disconnect any instance
  ansible.builtin.assert:
    that: __network_staying | length == 0
    fail_msg: >-
      Stopping ovn-controller would disconnect these instances: {{ __network_staying | join(', ') }}. Move them first (change their host
      in the inventory and run site.yml), or pass -e ovn_evacuate_nics=stop. Nothing was changed.
    quiet: true
  run_once: true
