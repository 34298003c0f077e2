# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Learn which distribution this is
  ansible.builtin.setup:
    gather_subset: ["!all", min]
  when: ansible_facts['os_family'] is not defined

- name: Look for the packages
  ansible.builtin.package_facts:
    manager: "{{ __common_known.package_manager }}"
  when: __common_manages_packages
