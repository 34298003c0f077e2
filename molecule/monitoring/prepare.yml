# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Make the Prometheus packages installable
  ansible.builtin.import_playbook: ../lab/packages.yml

- name: Start the instances
  ansible.builtin.import_playbook: ../lab/prepare.yml

- name: Set up Prometheus and node_exporter
  hosts: lab
  gather_facts: false
  tasks:
    - name: Install the distribution's packages
      ansible.builtin.apt:
        name: "{{ lab_packages }}"
        install_recommends: false
        update_cache: true
        policy_rc_d: 101

    - name: Configure Prometheus with the collection's alert rules
      ansible.builtin.copy:
        src: "{{ item }}"
        dest: /etc/prometheus/
        mode: "0644"
      loop: [prometheus.yml, ../../roles/metrics/files/ovn.rules.yml]
      when: "'lab_outside' in group_names"

    - name: Start Prometheus or node_exporter
      ansible.builtin.systemd_service:
        name: "{{ lab_packages[0] }}"
        state: restarted
