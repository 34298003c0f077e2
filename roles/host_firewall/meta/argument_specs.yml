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
      - The added rules have the comment C(overlay.ovn) in ufw, and are listed in C(/etc/overlay-ovn/firewalld-rules.json) for firewalld.
      - A bridge's rules are deleted with the bridge. The rules for a host are deleted after it has left both the deployment and the
        inventory, when C(site) runs on all hosts without tags.
      - O(ovn_host_firewall=false) deletes all rules, and warns that the firewall can then block OVN. C(teardown) and C(decommission) delete
        all rules, except for the ports of databases that keep running.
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
          - Unless this is V(false), C(site) refuses a new managed bridge or chassis whose traffic a firewall would certainly drop. V(true)
            lifts that for ufw and firewalld.
        type: bool
      ovn_state:
        description:
          - With V(absent), the role deletes the rules that it added.
        type: str
        choices: [present, absent]
        default: present
