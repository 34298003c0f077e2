# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Create the lab hosts
  ansible.builtin.import_playbook: ../lab/create.yml

- name: Install Docker and Podman
  hosts: runtimes
  gather_facts: false
  tasks:
    - name: Install the packages and build the test image
      ansible.builtin.script:
        cmd: install-runtimes {{ lab_packages | join(' ') }}
        creates: /srv/image.tar
