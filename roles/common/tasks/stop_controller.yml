# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Gather distribution facts
  ansible.builtin.setup:
    gather_subset: ["!all", min]
  when: ansible_facts['os_family'] is not defined

- name: Stop ovn-controller
  overlay.ovn._host_config:
    config:
      units:
        - {name: "{{ __common_host.controller_services | first }}", state: stopped, enabled: false}
        - {name: "{{ __common_host.controller_services | last }}", state: stopped}
