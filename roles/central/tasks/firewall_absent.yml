# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Check whether the file with the cluster firewall rules exists
  ansible.builtin.stat:
    path: "{{ __central_firewall }}"
  register: __central_guard

- name: Remove the firewall rules for the database cluster ports
  when: __central_guard.stat.exists
  block:
    - name: Delete the systemd drop-ins that load the firewall rules
      ansible.builtin.file:
        path: "{{ item }}"
        state: absent
      loop: "{{ __central_firewall_units }}"

    - name: Reload systemd
      ansible.builtin.systemd_service:
        daemon_reload: true

    - name: Delete the nftables table of the cluster firewall
      ansible.builtin.command:
        argv: [/usr/sbin/nft, "add table inet overlay_ovn_central; delete table inet overlay_ovn_central"]
      changed_when: true

    - name: Delete the firewall rules file
      ansible.builtin.file:
        path: "{{ __central_firewall }}"
        state: absent
