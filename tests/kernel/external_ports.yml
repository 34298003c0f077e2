# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Runs before the hosts become chassis.
- name: Test GRE tunnels, external VLAN interfaces and tagged uplink VLANs
  hosts: host1
  gather_facts: false
  tasks:
    - name: Create the far ends of the tunnels and VLANs
      ansible.builtin.script: external_ports.sh
      changed_when: true

    - name: Attach the ports, change the VLAN ID, and repeat without changes
      overlay.ovn.external_ports:
        interfaces:
          - {iface_id: vlan, name: x-vlan, parent: x-trunk, vlan: "{{ item }}"}
        tunnels:
          - {iface_id: gre4, protocol: gre, local: 198.18.90.1, remote: [198.18.90.2]}
          - {iface_id: gre6, protocol: gre, local: "fd42:90::1", remote: ["fd42:90::2"]}
      loop: [9, 3, 3]
      register: ports

    - name: Attach an uplink, change its tagged VLANs, and repeat without changes
      overlay.ovn.uplink:
        name: TRUNK
        parent: x-bridge
        bridge: x-uplink
        vlan_tagged: "{{ item }}"
      loop: ["5", 2-4, 2-4]
      register: uplink

    - name: Ping through each port, before and after its boot unit recreates it, and through the tagged VLAN
      ansible.builtin.shell: |
        set -ex
        for number in 1 2 3; do ping -c 1 -w 30 "10.90.$number.2"; done
        for link in {{ ports.results[-1].attached.values() | join(' ') }}; do ip link delete "$link"; done
        cd /etc/systemd/system
        systemctl start overlay-ovn-external-*.service
        for number in 1 2 3; do ping -c 1 -w 30 "10.90.$number.2"; done
        for vlan in 4 5; do
          ovs-vsctl add-port x-uplink "x-tag$vlan" "tag=$vlan" -- set Interface "x-tag$vlan" type=internal
          ip address add "10.90.$vlan.1/24" dev "x-tag$vlan"
          ip link set "x-tag$vlan" up
        done
        ping -c 1 -w 30 10.90.4.2
        if ping -c 1 -w 3 10.90.5.2; then exit 1; fi
        ovs-vsctl del-port x-tag4 -- del-port x-tag5
      changed_when: true

    - name: Detach the ports
      overlay.ovn.external_ports:
        interfaces: []
        tunnels: []

    - name: Detach the uplink
      overlay.ovn.uplink:
        name: TRUNK
        state: absent

    - name: List the remaining interfaces
      ansible.builtin.command: ip link show
      register: remaining
      changed_when: false

    - name: Check idempotency and removal
      ansible.builtin.assert:
        that:
          - ports.results | map(attribute='changed') == [true, true, false]
          - uplink.results | map(attribute='changed') == [true, true, false]
          - "'overlay.ovn' not in remaining.stdout"

    - name: Delete the far ends of the tunnels and VLANs
      ansible.builtin.script: external_ports.sh clean
      changed_when: true
