# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# From an inventory to packets. See playbooks/inventory.example for what the inventory holds.
# A part of it: --tags central, chassis, uplinks, networks or nics, or several with commas between them; the inventory is checked with each.
#   central    OVN's databases and ovn-northd
#   chassis    Open vSwitch and ovn-controller, with what is said of a chassis
#   uplinks    the wiring of the gateways. They join the gateways of networks, and leave them, with uplinks,networks
#   networks   networks and what belongs to them, down to the ports of the NICs
#   nics       NICs: their ports, and the links on the hosts
# What would cut chassis off from the databases is refused. To do it all the same: -e ovn_central_force=true
# Hosts in turn, where a change of the chassis or uplinks interrupts traffic: -e ovn_serial=1, or 20%.
# Groups of other names: -e ovn_central_group=… -e ovn_chassis_group=… -e ovn_gateways_group=…
- name: Check what the run was started with
  hosts: all:localhost
  tags: [always]
  gather_facts: false
  tasks:
    - name: Refuse a run that would do nothing, or half of it
      ansible.builtin.import_role:
        name: overlay.ovn.common
        tasks_from: selected
      vars:
        common_tags: [central, chassis, uplinks, networks, nics]
        common_limit: true

- name: Check hosts and variables before anything is written
  hosts: &certified >-
    {{ [ovn_central_group | default('ovn_central'), ovn_chassis_group | default('ovn_chassis')]
       + groups[ovn_clients_group | default('ovn_clients')] | default([]) }}
  tags: [central, chassis, uplinks, networks, nics]
  gather_facts: true
  gather_subset: ["!all", min, network]
  tasks:
    - name: Check uplinks, networks, instances and hosts against each other
      ansible.builtin.import_role:
        name: overlay.ovn.preflight
      run_once: true

    # Here the long lists are checked against the roles' specifications, once; the same check by each host would cost more than all else.
    - name: Judge networks and NICs as a whole
      ansible.builtin.import_role:
        name: overlay.ovn.network
        tasks_from: judge
      run_once: true

- name: Check whether chassis would lose the databases
  hosts: "{{ ovn_central_group | default('ovn_central') }}:{{ ovn_chassis_group | default('ovn_chassis') }}"
  tags: [central]
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Compare where the southbound database listens with where it is to
      ansible.builtin.include_role:
        name: overlay.ovn.central
        tasks_from: preflight
        apply:
          tags: [central]
      when: inventory_hostname in groups[ovn_central_group | default('ovn_central')] and ovn_manage_services | default(true) | bool

- name: Certificates
  hosts: *certified
  tags: [central, chassis]
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Give the hosts what they show each other
      ansible.builtin.include_role:
        name: overlay.ovn.pki
        apply:
          tags: [central, chassis]
      when: ovn_tls | default(true) | bool

- name: Central services
  hosts: "{{ ovn_central_group | default('ovn_central') }}"
  tags: [central]
  gather_facts: false
  any_errors_fatal: true
  roles:
    - role: overlay.ovn.central

- name: Hosts that evacuate.yml took out of service
  hosts: "{{ ovn_chassis_group | default('ovn_chassis') }}"
  tags: [chassis, uplinks, networks, nics]
  gather_facts: false
  tasks:
    - name: Look which chassis were evacuated
      ansible.builtin.import_role:
        name: overlay.ovn.common
        tasks_from: evacuated
      run_once: true

- name: Chassis
  hosts: "{{ ovn_chassis_group | default('ovn_chassis') }}"
  serial: "{{ ovn_serial | default('100%') }}"
  tags: [chassis]
  gather_facts: false
  pre_tasks:
    - name: Leave evacuated hosts alone
      ansible.builtin.meta: end_host
      when: inventory_hostname in __common_evacuated
  roles:
    - role: overlay.ovn.chassis

- name: Uplinks of the gateways
  hosts: "{{ ovn_chassis_group | default('ovn_chassis') }}"
  serial: "{{ ovn_serial | default('100%') }}"
  tags: [uplinks]
  gather_facts: false
  pre_tasks:
    - name: Leave evacuated hosts alone, and those that are no gateways
      ansible.builtin.meta: end_host
      when: >-
        inventory_hostname in __common_evacuated
        or not __uplink_is_gateway | default(true) and ovn_state | default('present') == 'present'
  roles:
    - role: overlay.ovn.uplink

- name: Networks
  hosts: "{{ ovn_chassis_group | default('ovn_chassis') }}"
  tags: [networks]
  gather_facts: false
  tasks:
    - name: Leave evacuated hosts alone
      ansible.builtin.meta: end_host
      when: inventory_hostname in __common_evacuated

    - name: Detach the NICs that leave the networks
      ansible.builtin.import_role:
        name: overlay.ovn.instance_nic
        tasks_from: absent
        rolespec_validate: false

    - name: Make, change and remove the networks
      ansible.builtin.import_role:
        name: overlay.ovn.network
        rolespec_validate: false

    - name: Let the routers learn the way outside
      ansible.builtin.import_role:
        name: overlay.ovn.uplink
        tasks_from: warm_neighbours
        rolespec_validate: false

- name: NICs of the instances
  hosts: "{{ ovn_chassis_group | default('ovn_chassis') }}"
  tags: [nics]
  gather_facts: false
  pre_tasks:
    - name: Leave evacuated hosts alone
      ansible.builtin.meta: end_host
      when: inventory_hostname in __common_evacuated
  tasks:
    - name: Give the instances their NICs
      ansible.builtin.import_role:
        name: overlay.ovn.instance_nic
        rolespec_validate: false
      vars:
        __instance_nic_told_later: true

- name: Hosts that are gateways no longer, and uplinks that go
  hosts: "{{ ovn_chassis_group | default('ovn_chassis') }}"
  tags: [uplinks, networks]
  gather_facts: false
  tasks:
    - name: Leave evacuated hosts alone, and gateways where nobody could join in this run
      ansible.builtin.meta: end_host
      when: inventory_hostname in __common_evacuated or __common_run_tags | intersect(['uplinks', 'networks']) | length == 1

    - name: Let them leave
      block:
        - name: Take them out of the gateway groups, wait until the gateways have moved, and forget the uplinks
          ansible.builtin.import_role:
            name: overlay.ovn.network
            tasks_from: left

        - name: Take them off their uplinks, and all gateways off those that go
          ansible.builtin.import_role:
            name: overlay.ovn.uplink
            tasks_from: left
      always:
        # Where they cannot leave, the run ends with this play.
        - name: Name the NICs of instances that could not be served
          ansible.builtin.import_role:
            name: overlay.ovn.instance_nic
            tasks_from: report_unserved
          when: __instance_nic_settled is defined

- name: Instances that could not be served
  hosts: "{{ ovn_chassis_group | default('ovn_chassis') }}"
  tags: [nics]
  gather_facts: false
  tasks:
    # In a run without tags the play before has named them.
    - name: Leave out hosts that are evacuated, or have told already
      ansible.builtin.meta: end_host
      when: inventory_hostname in __common_evacuated or __common_run_tags == ['all']

    - name: Name their NICs
      ansible.builtin.import_role:
        name: overlay.ovn.instance_nic
        tasks_from: report_unserved
      when: __common_assigned.present

- name: Expectations
  hosts: "{{ ovn_chassis_group | default('ovn_chassis') }}"
  tags: [networks, nics]
  gather_facts: false
  tasks:
    - name: Check what the inventory expects of the networks
      ansible.builtin.import_role:
        name: overlay.ovn.network
        tasks_from: expect

- name: Summary
  hosts: *certified
  gather_facts: false
  tags: [central, chassis, uplinks, networks, nics]
  tasks:
    - name: Hand it to workflows, which decide by it
      ansible.builtin.set_stats:
        data:
          ovn_plan: "{{ hostvars | overlay.ovn.run_plan(ansible_play_hosts_all) }}"
      register: handed
      run_once: true

    - name: Say what this run changed, or would change without --check
      ansible.builtin.debug:
        msg: "{{ handed.ansible_stats.data.ovn_plan.lines }}"
      run_once: true
