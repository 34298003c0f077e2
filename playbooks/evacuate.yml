# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Take hosts out of service for maintenance: -e ovn_hosts=host3 (or host2,host3). Their gateways move to other hosts first, and the
# play waits until they have. It works for hosts that are down, too, as long as nothing is to be done on them:
#   -e ovn_evacuate_nics=stop        detach the NICs of their instances (keep, the default: they go on working)
#   -e ovn_evacuate_services=stop    stop and disable ovn-controller (keep, the default)
#   -e ovn_evacuate_force=true       even if networks lose their last gateway
# Groups of gateways that this collection did not make are left only by name: ovn_evacuate_ha_chassis_groups,
# ovn_evacuate_router_ports. To move an instance, change its host in ovn_instances and run site.yml before this.
# The hosts stay evacuated, whatever site.yml is run for, until restore.yml brings them back.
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

    - name: Refuse words that are not known
      ansible.builtin.assert:
        that:
          - ovn_evacuate_nics | default('keep') in ['keep', 'stop']
          - ovn_evacuate_services | default('keep') in ['keep', 'stop']
        fail_msg: >-
          ovn_evacuate_nics ({{ ovn_evacuate_nics | default('keep') }}) and ovn_evacuate_services
          ({{ ovn_evacuate_services | default('keep') }}) are keep or stop. Nothing was changed.
        quiet: true
      run_once: true

- name: Look where the databases are
  hosts: "{{ ovn_central_group | default('ovn_central') }}"
  gather_facts: true
  gather_subset: ["!all", min, network]

- name: Move the gateways
  hosts: ovn_chosen
  gather_facts: false
  tasks:
    - name: Refuse to stop what others run
      ansible.builtin.assert:
        that: ovn_manage_services | default(true) | bool
        fail_msg: >-
          By ovn_manage_services, ovn-controller on {{ inventory_hostname }} is not ours to stop. Leave ovn_evacuate_services out, and stop
          it afterwards with its own tool. Nothing was changed.
        quiet: true
      any_errors_fatal: true
      when: ovn_evacuate_services | default('keep') == 'stop'

    - name: Look which instances are there
      ansible.builtin.include_role:
        name: overlay.ovn.network
        tasks_from: staying
      when:
        - ovn_evacuate_services | default('keep') == 'stop'
        - ovn_evacuate_nics | default('keep') == 'keep'

    - name: Take the host out of all gateway groups
      ansible.builtin.import_role:
        name: overlay.ovn.network
        tasks_from: evacuate

- name: Stop what is to be stopped
  hosts: ovn_chosen
  gather_facts: false
  tasks:
    - name: Detach the NICs of the instances
      ansible.builtin.include_role:
        name: overlay.ovn.instance_nic
        tasks_from: detach
      when: ovn_evacuate_nics | default('keep') == 'stop'

    - name: Stop ovn-controller
      ansible.builtin.include_role:
        name: overlay.ovn.common
        tasks_from: stop_controller
      when: ovn_evacuate_services | default('keep') == 'stop'
