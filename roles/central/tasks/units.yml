# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Create the systemd drop-in directory for ovn-northd
  ansible.builtin.file:
    path: /etc/systemd/system/ovn-northd.service.d
    state: directory
    mode: "0755"

- name: Write the systemd units of the central services
  ansible.builtin.template:
    src: "{{ item.template }}"
    dest: /etc/systemd/system/{{ item.path }}
    mode: "0644"
  loop: "{{ __central_added_units }}"
  loop_control:
    label: "{{ item.path }}"
  register: __central_written

- name: Reload systemd  # noqa: no-handler
  ansible.builtin.systemd_service:
    daemon_reload: true
  when: __central_written is changed
