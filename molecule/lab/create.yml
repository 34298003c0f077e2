# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Start the lab's hosts: containers with systemd, two networks without any address of the machine's.
- name: Create the lab networks
  hosts: localhost
  connection: local
  gather_facts: false
  vars:
    lab_name: "{{ lookup('ansible.builtin.env', 'LAB_NAME', default='ovnlab') }}"
  tasks:
    - name: List podman networks
      ansible.builtin.command:
        argv: [podman, network, ls, --format, "{{ '{{.Name}}' }}"]
      register: lab_networks
      changed_when: false

    - name: Create missing podman networks
      ansible.builtin.command:
        argv: [podman, network, create, --internal, --disable-dns, --ipam-driver, none, "{{ item }}"]
      loop: ["{{ lab_name }}-underlay", "{{ lab_name }}-wire"]
      when: item not in lab_networks.stdout_lines
      changed_when: true
      register: lab_made
      until: lab_made is succeeded
      retries: 3
      delay: 2

- name: Create the lab hosts
  hosts: lab
  gather_facts: false
  tasks:
    - name: Start the container
      delegate_to: localhost
      connection: local
      vars:
        ansible_python_interpreter: "{{ ansible_playbook_python }}"
      block:
        - name: Create the state directory of the lab host
          ansible.builtin.file:
            path: "{{ lab_folder }}"
            state: directory
            mode: "0700"

        - name: Check the container state
          ansible.builtin.command:
            argv: [podman, ps, --all, --filter, "name=^{{ lab_container }}$", --format, "{{ '{{.State}}' }}"]
          register: lab_found
          changed_when: false

        - name: Create and start the container
          ansible.builtin.command:
            # runc: crun refuses hybrid cgroup layouts. Limits: not every machine lets podman raise its own.
            argv:
              - podman
              - --runtime=runc
              - run
              - --detach
              - --replace
              - --privileged
              - --systemd=always
              - --ulimit=nofile=1024:{{ lab_nofile }}
              - --ulimit=nproc=4096:4096
              - --no-hosts
              - --dns=none
              - --name={{ lab_container }}
              - --label=overlay.ovn.lab.name={{ lab_name }}
              - --hostname={{ inventory_hostname }}
              - --pidfile={{ lab_folder }}/pid
              - --network={{ lab_name }}-underlay:interface_name=eth0
              - --network={{ lab_name }}-wire:interface_name=eth1
              - --env=container_uuid={{ lab_container | to_uuid }}
              - --env=LAB_UNDERLAY={{ lab_underlay }}
              - --env=LAB_WIRE={{ lab_wire | default([]) | join(',') }}
              - localhost/overlay-ovn-lab{{ '' if lab_image == 'full' else '-' ~ lab_image }}:{{ lab_suite }}
              - /sbin/init
          when: lab_found.stdout | lower in ["", "created"]
          changed_when: true
          register: lab_started
          until: lab_started is succeeded
          retries: 3
          delay: 2
          vars:
            lab_nofile: "{{ [1048576, lookup('ansible.builtin.pipe', 'ulimit -Hn') | replace('unlimited', '1048576') | int] | min }}"

        - name: Start the stopped container
          ansible.builtin.command:
            argv: [podman, start, "{{ lab_container }}"]
          when: lab_found.stdout | lower not in ["", "created", "running"]
          changed_when: true

    - name: Wait until systemd is up
      ansible.builtin.raw: >-
        for attempt in $(seq 60); do
          state=$(systemctl is-system-running --wait 2>/dev/null); [ "$state" != running ] || exit 0; sleep 0.5;
        done; echo "systemd is $state"; systemctl --failed --no-legend; exit 1
      changed_when: false

- name: Add extra packages to the lab hosts
  ansible.builtin.import_playbook: packages.yml
