# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Check whether NSD is installed
  ansible.builtin.import_role:
    name: overlay.ovn.common
    tasks_from: package_facts
  vars:
    common_packages: "{{ __dns_zone_packages }}"

- name: Stop serving the DNS zones
  when: not __dns_zone_lacks
  block:
    - name: Delete the NSD configuration for the DNS zones
      ansible.builtin.file:
        path: "{{ __dns_zone_configuration }}"
        state: absent
      notify: Restart NSD

    - name: Delete the DNS zone files
      ansible.builtin.file:
        path: "{{ __dns_zone_folder }}"
        state: absent

    - name: Restart NSD if its configuration changed
      ansible.builtin.meta: flush_handlers
