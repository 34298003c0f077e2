# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Make FRR available to apt
  ansible.builtin.import_playbook: ../lab/packages.yml

- name: Start the instances
  ansible.builtin.import_playbook: ../lab/prepare.yml

- name: Start the upstream router, and an unrelated FRR configuration on one gateway
  hosts: outside:host1
  gather_facts: false
  tasks:
    - name: Install FRR
      ansible.builtin.apt:
        name: frr
        install_recommends: false
        update_cache: true
        policy_rc_d: 101

    - name: Enable bgpd
      ansible.builtin.lineinfile:
        path: /etc/frr/daemons
        regexp: ^bgpd=
        line: bgpd=yes

    - name: Configure FRR
      ansible.builtin.copy:
        content: "{{ frr_configurations[inventory_hostname] }}"
        dest: /etc/frr/frr.conf
        mode: "0644"

    - name: Start FRR
      ansible.builtin.systemd_service:
        name: frr.service
        state: restarted
