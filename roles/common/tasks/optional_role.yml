# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Applies or removes one role. __common_optional_role is an item of role_runs() in plugins/plugin_utils/optional_roles.py.
# The record is written first and deleted last, so that a later run can remove whatever an interrupted run left.
- name: Record that the host uses the role {{ __common_optional_role.name }}
  ansible.builtin.lineinfile:
    path: /etc/overlay-ovn/optional-roles
    line: "{{ __common_optional_role.line }}"
    create: true
    mode: "0644"
  when: inventory_hostname in __common_optional_role.record

- name: Apply the role {{ __common_optional_role.name }}
  ansible.builtin.include_role:
    name: overlay.ovn.{{ __common_optional_role.name }}
  when: inventory_hostname in __common_optional_role.apply

- name: Remove the configuration created by the role {{ __common_optional_role.name }}
  ansible.builtin.include_role:
    name: overlay.ovn.{{ __common_optional_role.name }}
    tasks_from: absent
  when: inventory_hostname in __common_optional_role.remove

- name: Record that the host no longer uses the role {{ __common_optional_role.name }}
  ansible.builtin.lineinfile:
    path: /etc/overlay-ovn/optional-roles
    # An empty line selects the records of all inventories.
    regexp: "^{{ __common_optional_role.line | regex_escape or __common_optional_role.name ~ '(@.*)?' }}$"
    state: absent
  when: inventory_hostname in __common_optional_role.unrecord
