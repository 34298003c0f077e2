# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Start the instances
  ansible.builtin.import_playbook: ../../lab/prepare.yml

- name: The outside's way to what is published
  hosts: lab_outside
  gather_facts: false
  tasks:
    - name: Stop the lab's DNS server, whose port NSD needs, and FRR, whose routes would hide a failure of proxy ARP
      ansible.builtin.systemd_service:
        name: "{{ item }}"
        state: stopped
      loop: [lab-resolver.service, frr.service]

    - name: Ask on the wire who has these addresses
      ansible.builtin.command:
        argv: [ip, route, replace, "{{ item }}", dev, eth1]
      loop: "{{ document.uplinks[0].ipv4_routes[1:] + document.uplinks[0].ipv6_routes[1:] }}"
      changed_when: true
