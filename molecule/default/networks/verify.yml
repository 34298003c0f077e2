# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Look at packets
  ansible.builtin.import_playbook: ../../lab/pytest.yml
  vars:
    lab_tests: "{{ lookup('ansible.builtin.env', 'MOLECULE_SCENARIO_DIRECTORY') }}/networks/tests/packets"

- name: Let the outside route to the networks
  hosts: ovn_central[0]
  gather_facts: false
  environment: "{{ cluster_access }}"
  tasks:
    - name: Change the uplink and two networks, and add a NIC
      overlay.ovn.networks:
        uplinks: "{{ document.uplinks | map('combine', {'ovn_ingress_mode': 'routed'}) }}"
        networks:
          - "{{ app | combine({'ipv4_nat_address': '198.18.2.200', 'ipv6_nat_address': 'fd42:18:2::200'}) }}"
          - "{{ quiet | combine(silence) }}"
        network_nics:
          - {network: web, instance: w4, ipv4_address: 10.11.0.30, ipv6_address: "fd42:11::30"}
        wait: hv
      vars:
        app: "{{ document.networks | selectattr('name', 'equalto', 'app') | first }}"
        quiet: "{{ document.networks | selectattr('name', 'equalto', 'quiet') | first }}"
        silence: {ipv6_ra: false, bridge_multicast_snooping: true, bridge_external_interfaces: [{chassis: host2, name: joined0}]}

- name: What is no instance
  hosts: host2
  gather_facts: false
  tasks:
    - name: Make an interface
      ansible.builtin.command:
        argv: [ip, link, add, joined0, "up", type, veth, peer, name, inner0]
      changed_when: true

    - name: Join it to the network
      overlay.ovn.ovs_port:
        bridge: br-int
        name: joined0
        interface_external_ids:
          iface-id: overlay-quiet-external-host2-joined0

- name: Names of NICs that came since
  ansible.builtin.import_playbook: ../../../playbooks/dns.yml

- name: Look at packets again
  ansible.builtin.import_playbook: ../../lab/pytest.yml
  vars:
    lab_tests: "{{ lookup('ansible.builtin.env', 'MOLECULE_SCENARIO_DIRECTORY') }}/networks/tests/changed"

- name: What is no instance leaves
  hosts: host2
  gather_facts: false
  tasks:
    - name: Take it out of the network
      overlay.ovn.ovs_port:
        bridge: br-int
        name: joined0
        state: absent

    - name: Remove the interface
      ansible.builtin.command:
        argv: [ip, link, delete, joined0]
      changed_when: true
      failed_when: false

- name: Let the routers answer again
  hosts: ovn_central[0]
  gather_facts: false
  environment: "{{ cluster_access }}"
  tasks:
    - name: Change all of them back
      overlay.ovn.networks:
        uplinks: "{{ document.uplinks }}"
        networks: "{{ document.networks | selectattr('name', 'in', ['app', 'quiet']) }}"
        wait: hv

    - name: Take the NIC away
      overlay.ovn.network_nic:
        network: web
        instance: w4
        state: absent

    - name: Read the networks
      overlay.ovn.networks_info:
      register: again

    - name: All is as it was
      ansible.builtin.assert:
        that:
          - again.drift == []
          - again.document.uplinks == document.uplinks
        quiet: true
