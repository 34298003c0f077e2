# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Remove hosts for good: -e ovn_hosts=host3 (or host2,host3), by their name in the inventory, or by their system-id when they are not in
# it any more. They leave their gateway groups and the southbound database, and the other hosts take down their tunnels to them.
# A host that answers gives up its NICs, uplinks and settings too, also bonds, patch ports, managers and TLS of Open vSwitch that
# site.yml made, and its ovn-controller is stopped; one that does not answer is left as it is.
# This only says what would go. To do it: -e ovn_decommission_confirm=true
#   -e ovn_evacuate_force=true       even if networks lose their last gateway
# Groups of gateways that this collection did not make are left only by name: ovn_evacuate_ha_chassis_groups,
# ovn_evacuate_router_ports. A host that is in others is not removed.
- name: Check what the run was started with
  hosts: all:localhost
  tags: [always]
  gather_facts: false
  tasks:
    - name: Refuse a run that would do nothing, or half of it
      ansible.builtin.import_role:
        name: overlay.ovn.common
        tasks_from: selected

- name: Check what is asked for
  hosts: "{{ ovn_central_group | default('ovn_central') }}"
  gather_facts: false
  tasks:
    - name: Find the hosts
      ansible.builtin.import_role:
        name: overlay.ovn.common
        tasks_from: select_hosts
      vars:
        common_strangers_too: true

- name: Look where the databases are
  hosts: "{{ ovn_central_group | default('ovn_central') }}"
  gather_facts: true
  gather_subset: ["!all", min, network]

- name: Gateways move before anything stops
  hosts: "{{ ovn_central_group | default('ovn_central') }}"
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Take the chassis out of all gateway groups
      ansible.builtin.import_role:
        name: overlay.ovn.network
        tasks_from: leave
      run_once: true

- name: Hosts that answer
  hosts: ovn_chosen
  gather_facts: false
  vars:
    ovn_state: absent
    __uplink_decommissioned: true
  tasks:
    - name: Look whether the host answers
      ansible.builtin.ping:
      register: answer
      ignore_unreachable: true

    - name: Leave a host alone that does not
      ansible.builtin.meta: end_host
      when: answer.unreachable | default(false)

    - name: Take its NICs, uplinks and settings away
      check_mode: "{{ ansible_check_mode or not ovn_decommission_confirm | default(false) | bool }}"
      diff: true
      block:
        - name: Detach the NICs of its instances
          ansible.builtin.import_role:
            name: overlay.ovn.instance_nic
            tasks_from: detach

        - name: Take it off its uplinks
          ansible.builtin.import_role:
            name: overlay.ovn.uplink

        - name: Stop ovn-controller, and remove the chassis from the host
          ansible.builtin.import_role:
            name: overlay.ovn.chassis

- name: What is left in the southbound database
  hosts: "{{ ovn_central_group | default('ovn_central') }}"
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Remove the chassis
      ansible.builtin.import_role:
        name: overlay.ovn.network
        tasks_from: decommission
      run_once: true
