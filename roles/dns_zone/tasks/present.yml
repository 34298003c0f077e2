# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Refuse a peer that anybody could be
  ansible.builtin.assert:
    that: __dns_zone_strangers | length == 0
    fail_msg: >-
      ovn_dns_zones: {{ __dns_zone_strangers | join(', ') }}: has neither address nor key, so anybody could transfer the zone.
      Give one at least. Nothing was changed.
    quiet: true

- name: Install the name server
  ansible.builtin.include_role:
    name: overlay.ovn.common
    tasks_from: packages
  vars:
    common_packages: "{{ __dns_zone_packages }}"

- name: Serve the zones
  ansible.builtin.include_tasks: zones.yml
  when: not (ansible_check_mode and __dns_zone_lacks)
