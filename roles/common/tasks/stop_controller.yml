# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Gather distribution facts
  ansible.builtin.setup:
    gather_subset: ["!all", min]
  when: ansible_facts['os_family'] is not defined

- name: Stop ovn-controller
  ansible.builtin.systemd_service:
    name: "{{ item }}.service"
    state: stopped
    enabled: "{{ false if item == __common_host.controller_services[0] else omit }}"
  loop: "{{ __common_host.controller_services }}"
