# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: The export of a database that ovn-northd and instances are using changes nothing when it is applied
  hosts: ovn_central[0]
  gather_facts: false
  module_defaults: &cluster
    group/overlay.ovn.northbound:
      nb_connection: ["ssl:198.18.0.11:6641", "ssl:198.18.0.12:6641", "ssl:198.18.0.13:6641"]
      ca_cert: /etc/ovn/pki/central/current/authority.pem
      certificate: /etc/ovn/pki/central/current/cert.pem
      private_key: /etc/ovn/pki/central/current/key.pem
  tasks:
    - name: Export the northbound database
      overlay.ovn.topology_info:
      register: everything

    - name: Foresee what applying it changes, in each state that leaves rows
      overlay.ovn.topology:
        topology: "{{ everything.topology }}"
        state: "{{ item }}"
      check_mode: true
      diff: true
      loop: [merged, replaced, overridden]
      register: foreseen

    - name: Apply it and wait until every chassis is up to date
      overlay.ovn.topology:
        topology: "{{ everything.topology }}"
        wait: hv
      diff: true
      register: applied

    - name: Nothing changes, and the export is no empty one
      ansible.builtin.assert:
        that:
          - foreseen.results | selectattr("changed") | length == 0
          - applied is not changed
          - everything.topology.switches | length >= 2
        fail_msg: "{{ foreseen.results | map(attribute='diff') }} {{ applied.diff }}"

- name: A switch of its own, as a topology
  hosts: ovn_central[0]
  gather_facts: false
  module_defaults: *cluster
  vars:
    ours:
      switches:
        - name: molecule
          ports:
            - {name: molecule1, addresses: ["00:16:3e:aa:00:01 10.99.0.2"]}
  tasks:
    - name: Make it, and wait until every chassis has it
      overlay.ovn.topology:
        topology: "{{ ours }}"
        owner: molecule
        wait: hv
      diff: true
      register: made

    - name: Want nothing of this owner any more
      overlay.ovn.topology:
        topology: {}
        owner: molecule
        state: overridden
        allow_empty: true
      diff: true
      register: removed

    - name: Both changed the two rows, and nothing of anybody else
      ansible.builtin.assert:
        that:
          - made.diff | map(attribute="after_header") | sort == ["Logical_Switch molecule", "Logical_Switch_Port molecule1"]
          - removed.diff | map(attribute="before_header") | sort == ["Logical_Switch molecule", "Logical_Switch_Port molecule1"]
