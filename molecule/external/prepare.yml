# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Start the instances
  ansible.builtin.import_playbook: ../lab/prepare.yml

- name: Set up the machines outside OVN
  hosts: outside
  gather_facts: false
  tasks:
    - name: Create a router on the wire and a machine behind a VXLAN tunnel
      ansible.builtin.shell: |
        set -e
        ip address add 10.10.1.200/24 dev eth1
        ip netns add office
        ip link add far type vxlan id 42 remote 198.18.0.12 dstport 4789
        ip link set far netns office up
        ip -n office address add 10.10.1.201/24 dev far
      args:
        creates: /run/netns/office
