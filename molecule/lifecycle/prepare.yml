# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Make dnsmasq and FRR available to apt
  ansible.builtin.import_playbook: ../lab/packages.yml
  vars:
    lab_packages: [dnsmasq-base, frr]

- name: Start the instances
  ansible.builtin.import_playbook: ../lab/prepare.yml
  vars:
    lab_instances: "{{ {'host1': ['a1', 'web', 'guest'], 'host2': ['a2', 'guest'], 'host3': ['a3']}[inventory_hostname] }}"

- name: Set up the upstream router
  hosts: outside
  gather_facts: false
  tasks:
    - name: Install FRR
      ansible.builtin.apt:
        name: frr
        install_recommends: false
        policy_rc_d: 101

    - name: Enable bgpd
      ansible.builtin.lineinfile:
        path: /etc/frr/daemons
        regexp: ^bgpd=
        line: bgpd=yes

    - name: Accept BGP sessions from all hosts
      ansible.builtin.copy:
        content: |
          router bgp 65001
           bgp router-id 198.18.0.1
           no bgp ebgp-requires-policy
           neighbor ovn peer-group
           neighbor ovn remote-as 65000
           bgp listen range 198.18.0.0/24 peer-group ovn
        dest: /etc/frr/frr.conf
        mode: "0644"

    - name: Start FRR
      ansible.builtin.systemd_service:
        name: frr.service
        state: restarted

- name: Allow SSH logins for a non-root user with sudo
  ansible.builtin.import_playbook: ../lab/ssh.yml
