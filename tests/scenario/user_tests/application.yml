# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Deploy an application
  hosts: host2
  gather_facts: false
  roles:
    - role: overlay.ovn.instance_nic
      ovn_instances:
        - {name: agent, host: host2, nics: [{network: net1, netns: app, configure_netns: true, ipv4_address: 10.10.1.77}]}
