# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Make the interconnection packages installable
  ansible.builtin.import_playbook: ../lab/packages.yml
  vars:
    lab_packages: [ovn-ic, ovn-ic-db]

- name: Start one instance in each site
  hosts: host1:outside
  gather_facts: false
  tasks:
    - name: Start the instance of this host
      ansible.builtin.systemd_service:
        name: instance@{{ 'c1' if inventory_hostname == 'host1' else 'c2' }}.service
        enabled: true
        state: started
