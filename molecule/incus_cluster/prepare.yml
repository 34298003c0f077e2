# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Make Incus installable
  ansible.builtin.import_playbook: ../lab/packages.yml

- name: Install Incus
  hosts: ovn_chassis
  gather_facts: false
  tasks:
    - name: Install the Incus package
      ansible.builtin.apt:
        name: "{{ lab_packages }}"
        install_recommends: false

    - name: Build a BusyBox container image
      ansible.builtin.script: ../incus/files/build-image /root/busybox.tar.gz
