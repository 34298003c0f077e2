# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Start the lab's hosts: containers with systemd, two networks without any address of the machine's.
- name: Create the lab hosts
  hosts: lab
  gather_facts: false
  tasks:
    - name: Start the container and wait for systemd
      overlay.ovn._lab:
        step: start_host
        lab: "{{ lab_name }}"
        name: "{{ lab_container }}"
        hostname: "{{ inventory_hostname }}"
        pidfile: "{{ lab_folder }}/pid"
        image: localhost/overlay-ovn-lab{{ '' if lab_image == 'full' else '-' ~ lab_image }}:{{ lab_suite }}
        networks: [underlay, wire]
        environment:
          LAB_UNDERLAY: "{{ lab_underlay }}"
          LAB_WIRE: "{{ lab_wire | default([]) | join(',') }}"

- name: Add extra packages to the lab hosts
  ansible.builtin.import_playbook: packages.yml
