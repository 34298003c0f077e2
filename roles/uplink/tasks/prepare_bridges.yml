# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Validate the managed bridges unless the site playbook has done so
  ansible.builtin.include_tasks: bridge_conflicts.yml
  when: __uplink_bridges_validated is not defined

- name: Install nftables and dnsmasq for the managed bridges
  ansible.builtin.include_role:
    name: overlay.ovn.common
    tasks_from: packages
  vars:
    common_packages: "{{ __uplink_packages }}"
