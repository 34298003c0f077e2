# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# common_packages: those to look for, beside OVN's.
- name: Gather distribution facts
  ansible.builtin.setup:
    gather_subset: ["!all", min]
  when: ansible_facts['os_family'] is not defined

- name: Check which required packages are installed
  overlay.ovn.package_facts:
    names: >-
      {{ ['*ovn*-central', 'ovn25.03-host', 'openssl', 'nftables'] + __common_host.central_packages + __common_host.chassis_packages
         + common_packages | default([]) }}
  register: __common_packages_seen
  when: __common_host.manages_packages
