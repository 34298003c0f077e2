# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# common_services: the services, each with its name and whether it is enabled, in the order in which they start.
# All of them are looked at in one go, as they mostly run.
- name: Check the state of the systemd services
  ansible.builtin.command:
    argv: "{{ ['systemctl', 'show', '--property=ActiveState,UnitFileState'] + common_services | map(attribute='name') }}"
  register: __common_units
  changed_when: false
  check_mode: false

- name: Start and enable the systemd services
  ansible.builtin.systemd_service:
    name: "{{ item.name }}.service"
    state: started
    enabled: "{{ item.enabled | default(omit) }}"
  loop: "{{ common_services if settled | length < 2 * common_services | length else [] }}"
  loop_control:
    label: "{{ item.name }}"
  vars:
    settled: "{{ __common_units.stdout_lines | default([]) | select('match', '(ActiveState=active|UnitFileState=(enabled|static))$') }}"
