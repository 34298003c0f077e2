# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
argument_specs:
  main:
    short_description: Allow the traffic of OVN in ufw and firewalld
    version_added: 0.4.0
    description:
      - Opens the database, tunnel and IPsec ports for the other OVN hosts, and allows the traffic of managed bridges and published ports.
      - The role neither installs nor enables a firewall, and never changes a rule that it did not add.
    author:
      - overlay.ovn contributors
    examples: |
      - name: Open the ports of OVN in ufw or firewalld
        hosts: ovn_central:ovn_chassis
        vars:
          ovn_host_firewall: true
        roles:
          - overlay.ovn.host_firewall
    options:
      ovn_host_firewall:
        description:
          - Whether the C(site) playbook adds the rules. V(false) deletes them. If you only remove the variable, they stay.
        type: bool
        default: false
      ovn_state:
        description:
          - With V(absent), the role deletes the rules that it added.
        type: str
        choices: [present, absent]
        default: present
