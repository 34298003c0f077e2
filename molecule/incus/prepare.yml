# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Make Incus and LXD installable
  ansible.builtin.import_playbook: ../lab/packages.yml

- name: Install Incus and LXD
  hosts: ovn_lxd
  gather_facts: false
  tasks:
    - name: Install the Incus or LXD package
      ansible.builtin.apt:
        name: "{{ lab_packages }}"
        install_recommends: false

    - name: Build a BusyBox container image
      ansible.builtin.script: files/build-image /root/busybox.tar.gz

    - name: Create a storage pool and import the image
      ansible.builtin.script: files/initialize {{ 'lxc' if 'lxd' in lab_packages else 'incus' }}
