# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Look for the packages
  ansible.builtin.import_role:
    name: overlay.ovn.common
    tasks_from: look
  vars:
    common_packages: "{{ __dns_zone_packages }}"

- name: Serve the zones no longer
  when: not __dns_zone_lacks
  block:
    - name: Remove what configures NSD
      ansible.builtin.file:
        path: "{{ __dns_zone_configuration }}"
        state: absent
      notify: Restart NSD

    - name: Remove the zones
      ansible.builtin.file:
        path: "{{ __dns_zone_folder }}"
        state: absent

    - name: Restart what has changed
      ansible.builtin.meta: flush_handlers
