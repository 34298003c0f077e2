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

    - name: Use the DNS server of the outside host
      ansible.builtin.copy:
        content: "nameserver 198.18.0.1\n"
        dest: /etc/resolv.conf
        mode: "0644"

- name: Upgrade one host to the newest packaged Docker
  hosts: host2
  gather_facts: false
  vars:
    lab_docker: [docker-cli, docker-compose, docker.io]
  tasks:
    - name: Add an apt source with the packages of Debian unstable
      ansible.builtin.command:
        argv: "{{ [playbook_dir ~ '/../../tests/tools/lab-packages', lab_name ~ '-host2', 'sid'] + lab_docker }}"
      delegate_to: localhost
      connection: local
      vars:
        ansible_python_interpreter: "{{ ansible_playbook_python }}"
      changed_when: true

    - name: Install the packages
      ansible.builtin.script:
        cmd: install-runtimes {{ lab_docker | join(' ') }}

- name: Imitate the internet
  hosts: outside
  gather_facts: false
  tasks:
    - name: Serve DNS and www.example.com
      ansible.builtin.script:
        cmd: serve-outside
        creates: /srv/www
