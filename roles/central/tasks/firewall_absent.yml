# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Look for rules that guard the ports of a cluster
  ansible.builtin.stat:
    path: "{{ __central_firewall }}"
  register: __central_guard

- name: Take them away
  when: __central_guard.stat.exists
  block:
    - name: Have them loaded no longer
      ansible.builtin.file:
        path: "{{ item }}"
        state: absent
      loop: "{{ __central_firewall_units }}"

    - name: Tell systemd
      ansible.builtin.systemd_service:
        daemon_reload: true

    - name: Take them out of the kernel
      ansible.builtin.command:
        argv: [/usr/sbin/nft, "add table inet overlay_ovn_central; delete table inet overlay_ovn_central"]
      changed_when: true

    - name: Remove their file
      ansible.builtin.file:
        path: "{{ __central_firewall }}"
        state: absent
