# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Three chassis hosts. host1 also runs the OVN databases; host1 and host2 are gateways to the uplink.
# Dry run: ansible-playbook -i playbooks/inventory.example playbooks/site.yml --become --check
# The variables belong to the parent group "ovn", because AWX never deletes a variable of the group "all". Add every ovn_* group here.
ovn:
  children:
    ovn_central:
      hosts:
        host1:
    ovn_chassis:
      hosts:
        host1:
          ansible_host: 198.18.0.11
        host2:
          ansible_host: 198.18.0.12
        host3:
          ansible_host: 198.18.0.13
          # Tunnel endpoint address. Defaults to ansible_host.
          # ovn_encap_ip: 198.18.100.13
          # Chassis name in the southbound database. Defaults to the inventory name; changing it later requires ovn_chassis_force.
          # ovn_system_id: host3
    # Hosts that carry external traffic. If this group is missing or empty, all chassis are gateways.
    ovn_gateways:
      hosts:
        host1:
        host2:
          # Override the parent of the uplink on this host with another interface or an existing bridge.
          ovn_uplink_parents:
            UPLINK: eth2
            # UPLINK: br0
            # UPLINK: {parent: bond0, vlan: 100, mtu: 9000}
