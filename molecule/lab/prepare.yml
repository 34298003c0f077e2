# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The instances exist before the collection is asked to wire them.
- name: Start the lab instances
  hosts: ovn_chassis
  gather_facts: false
  tasks:
    - name: Start the instances of this host
      ansible.builtin.systemd_service:
        name: "instance@{{ item }}.service"
        enabled: true
        state: started
      loop: "{{ lab_instances | default(ovn_instances | selectattr('host', 'equalto', inventory_hostname) | map(attribute='name')) }}"

- name: Start a DNS server for the instances
  ansible.builtin.import_playbook: resolver.yml
