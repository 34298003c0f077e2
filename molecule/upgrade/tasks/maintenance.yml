# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The file for ovn_upgrade_tasks. The host host2 is the active gateway and has no instances.
- name: Record that the tasks ran
  ansible.builtin.shell: echo done >> /root/maintenance
  changed_when: true

- name: Simulate a failed operating system upgrade
  ansible.builtin.fail:
  when: inventory_hostname == failing_host | default('')

- name: Reboot the active gateway
  ansible.builtin.command:
    argv: [podman, restart, --time, "60", "{{ lab_container }}"]
  delegate_to: localhost
  connection: local
  changed_when: true
  when: inventory_hostname == 'host2'

- name: Wait until the host has booted
  ansible.builtin.command: systemctl is-system-running --wait  # noqa: command-instead-of-module
  register: boot
  until: boot.rc == 0
  retries: 30
  delay: 1
  changed_when: false
