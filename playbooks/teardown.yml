# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Take away what site.yml made: NICs, forwards, load balancers, peers, networks, ACLs, address sets, uplinks, the chassis' membership of
# the cluster.
# Networks that NICs are in which the inventory does not name are refused, before anything is taken away. To remove them all the same,
# and these NICs' ports with them: -e ovn_networks_force=true
# Bonds, patch ports, managers and TLS of Open vSwitch that the inventory names go too. Packages stay, and so do its bridges and
# everything in Open vSwitch that site.yml did not make.
# The central services and what else is in their databases stay, unless -e ovn_teardown_central=true is given.
- name: Check what the run was started with
  hosts: all:localhost
  tags: [always]
  gather_facts: false
  tasks:
    - name: Refuse a run that would do nothing, or half of it
      ansible.builtin.import_role:
        name: overlay.ovn.common
        tasks_from: selected

- name: Look at the hosts
  hosts: "{{ ovn_central_group | default('ovn_central') }}:{{ ovn_chassis_group | default('ovn_chassis') }}"
  gather_facts: true
  gather_subset: ["!all", min, network]
  tasks:
    - name: Look for what is there to take away
      ansible.builtin.import_role:
        name: overlay.ovn.common
        tasks_from: gather

- name: NICs of the instances, networks, uplinks
  hosts: "{{ ovn_chassis_group | default('ovn_chassis') }}"
  gather_facts: false
  vars:
    ovn_state: absent
  tasks:
    - name: Refuse before anything is taken away, where others use the networks
      ansible.builtin.import_role:
        name: overlay.ovn.network
        tasks_from: judge
      run_once: true

    - name: Detach the NICs of the instances
      ansible.builtin.import_role:
        name: overlay.ovn.instance_nic
        tasks_from: absent
        rolespec_validate: false

    - name: Remove the networks
      ansible.builtin.import_role:
        name: overlay.ovn.network
        rolespec_validate: false

    - name: Take the hosts off the uplinks
      ansible.builtin.import_role:
        name: overlay.ovn.uplink

- name: Chassis
  hosts: "{{ ovn_chassis_group | default('ovn_chassis') }}"
  gather_facts: false
  vars:
    ovn_state: absent
  roles:
    - role: overlay.ovn.chassis

- name: Central services
  hosts: "{{ ovn_central_group | default('ovn_central') }}"
  gather_facts: false
  vars:
    ovn_state: absent
  tasks:
    - name: Take the central services away
      ansible.builtin.include_role:
        name: overlay.ovn.central
      when: ovn_teardown_central | default(false) | bool
