# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Bring hosts back that evacuate.yml took out of service: -e ovn_hosts=host3 (or host2,host3). Services are started, uplinks are wired,
# then the hosts join the gateway groups that they left, and those of networks that came meanwhile; the play waits until each is the
# gateway where it comes first. Last, the NICs of their instances are attached again.
# A host whose services or uplinks fail takes no gateways.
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

- name: Look at the hosts
  hosts: "{{ ovn_central_group | default('ovn_central') }}:ovn_chosen"
  gather_facts: true
  gather_subset: ["!all", min, network]

# The databases may speak TLS since the host was away.
- name: Certificates
  hosts: ovn_chosen
  gather_facts: false
  tasks:
    - name: Give the hosts what they show the databases
      ansible.builtin.include_role:
        name: overlay.ovn.pki
      when: ovn_tls | default(true) | bool

- name: Services and uplinks
  hosts: ovn_chosen
  gather_facts: false
  roles:
    - role: overlay.ovn.chassis
    - role: overlay.ovn.uplink

- name: Gateways
  hosts: ovn_chosen
  gather_facts: false
  tasks:
    - name: Let the host into its gateway groups again
      ansible.builtin.import_role:
        name: overlay.ovn.network
        tasks_from: restore

- name: NICs of the instances
  hosts: ovn_chosen
  gather_facts: false
  roles:
    - role: overlay.ovn.instance_nic
