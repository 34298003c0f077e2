# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The short way for some instances: -e ovn_only=c17 (or c17,c18). Their NICs are attached, changed, moved or, with state: absent in
# ovn_instances, taken away, as site.yml would do it, and nothing else is looked at. Networks, ACLs and chassis are there already: what
# else was changed in the inventory waits for site.yml.
- name: Check what the run was started with
  hosts: all:localhost
  tags: [always]
  gather_facts: false
  tasks:
    - name: Refuse a run that would do nothing, or half of it
      ansible.builtin.import_role:
        name: overlay.ovn.common
        tasks_from: selected

# Of several central hosts one may be down.
- name: Look where the databases are
  hosts: "{{ ovn_central_group | default('ovn_central') }}"
  gather_facts: true
  gather_subset: ["!all", min, network]

- name: Check what is asked for
  hosts: "{{ ovn_central_group | default('ovn_central') }}"
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Check uplinks, networks, instances and hosts against each other
      ansible.builtin.import_role:
        name: overlay.ovn.preflight
      run_once: true

    - name: Find the instances, and their hosts
      ansible.builtin.import_role:
        name: overlay.ovn.common
        tasks_from: only
      run_once: true

- name: NICs of the instances
  hosts: ovn_touched
  gather_facts: false
  tasks:
    - name: Look which chassis were evacuated
      ansible.builtin.import_role:
        name: overlay.ovn.common
        tasks_from: evacuated
      run_once: true

    - name: Leave evacuated hosts alone
      ansible.builtin.meta: end_host
      when: inventory_hostname in __common_evacuated

    - name: Give the instances their NICs
      ansible.builtin.import_role:
        name: overlay.ovn.instance_nic
        rolespec_validate: false
