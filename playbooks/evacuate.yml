# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Take hosts out of service for maintenance: -e ovn_hosts=host3 (or host2,host3)
# The playbook fails their gateways over to other hosts and waits for the failover. The hosts may be down, unless you request "stop":
#   -e ovn_evacuate_nics=stop        detach the NICs of their instances (default: keep, the NICs continue to work)
#   -e ovn_evacuate_services=stop    stop and disable ovn-controller (default: keep)
#   -e ovn_evacuate_force=true       continue even if a network loses its last gateway
# The hosts leave HA chassis groups and router ports that this collection did not create only if you list those in
# ovn_evacuate_ha_chassis_groups and ovn_evacuate_router_ports.
# Health-checked pools drop the backends of a host that is down.
# To move an instance, change its host in ovn_instances and run site.yml first.
# site.yml skips evacuated hosts until you run return_to_service.yml.
- name: Validate the command-line options and inventory groups
  hosts: "{{ lookup('overlay.ovn._settings', 'hosts.everyone') }}"
  tags: [always]
  gather_facts: false
  strategy: &linear "{{ lookup('overlay.ovn._settings', 'run.strategy') }}"
  tasks:
    - name: Validate tags, host limit and inventory groups
      ansible.builtin.import_role:
        name: overlay.ovn.common
        tasks_from: selected
      vars:
        common_playbook: evacuate
        common_needs_root: false

- name: Validate the playbook variables
  hosts: "{{ ovn_central_group | default('ovn_central') }}"
  gather_facts: false
  strategy: *linear
  pre_tasks:
    - &start_play
      name: Verify that a host finished the previous play
      overlay.ovn._plan:
        step: plan.play_order.start
      run_once: true
  tasks:
    - name: Select the hosts listed in the variable ovn_hosts
      ansible.builtin.import_role:
        name: overlay.ovn.common
        tasks_from: select_hosts

    - name: Validate the variables ovn_evacuate_nics and ovn_evacuate_services
      ansible.builtin.assert:
        that:
          - ovn_evacuate_nics | default('keep') in ['keep', 'stop']
          - ovn_evacuate_services | default('keep') in ['keep', 'stop']
        fail_msg: >-
          ovn_evacuate_nics ({{ ovn_evacuate_nics | default('keep') }}) and ovn_evacuate_services
          ({{ ovn_evacuate_services | default('keep') }}) must each be keep or stop. Nothing was changed.
        quiet: true
      run_once: true
  post_tasks:
    - &finish_play
      name: Record that a host finished this play
      overlay.ovn._plan:
        step: plan.play_order.finish
      run_once: true

- name: Gather facts from the central hosts
  hosts: "{{ ovn_central_group | default('ovn_central') }}"
  gather_facts: false
  strategy: *linear
  pre_tasks: [*start_play]
  tasks:
    - name: Gather facts
      overlay.ovn._builtin:
        module: gather_facts
        args:
          gather_subset: ["!all", min, network]
      # The host to evacuate may be a central host that is down.
      ignore_unreachable: true
      any_errors_fatal: false
  post_tasks: [*finish_play]

- name: Check the deployment of the hosts
  hosts: >-
    {{ [ovn_central_group | default('ovn_central')] + lookup('overlay.ovn._settings', 'hosts.chosen')
       + lookup('overlay.ovn._settings', 'contract.hooks:Hooks.refreshed_hosts') }}
  gather_facts: false
  strategy: *linear
  pre_tasks: [*start_play]
  tasks:
    - name: Check that no host serves another deployment
      ansible.builtin.import_role:
        name: overlay.ovn.common
        tasks_from: check_deployment
        rolespec_validate: false
      vars:
        common_access_optional: "{{ ovn_evacuate_nics | default('keep') == 'keep' and ovn_evacuate_services | default('keep') == 'keep' }}"
  post_tasks: [*finish_play]

- name: Fail over gateways to other hosts
  hosts: "{{ lookup('overlay.ovn._settings', 'hosts.chosen') or '!all' }}"
  gather_facts: false
  strategy: *linear
  pre_tasks: [*start_play]
  tasks:
    - name: Verify that this collection manages the ovn-controller service
      ansible.builtin.assert:
        that: ovn_manage_services | default(true) | overlay.ovn._bool('ovn_manage_services')
        fail_msg: >-
          Cannot stop ovn-controller on {{ inventory_hostname }} because ovn_manage_services is false. Omit ovn_evacuate_services, and stop
          the service afterwards with the tool that manages it. Nothing was changed.
        quiet: true
      any_errors_fatal: true
      when: ovn_evacuate_services | default('keep') == 'stop'

    - name: Check that the instances of the hosts allow stopping NICs or ovn-controller
      ansible.builtin.include_role:
        name: overlay.ovn.network
        tasks_from: staying
      when: ovn_evacuate_services | default('keep') == 'stop' or ovn_evacuate_nics | default('keep') == 'stop'

    - name: Remove the host from all HA chassis groups
      ansible.builtin.import_role:
        name: overlay.ovn.network
        tasks_from: evacuate

    - name: Take the load balancer backends of dead hosts out of service
      ansible.builtin.import_role:
        name: overlay.ovn.network
        tasks_from: drop_backends
      run_once: true

    - name: Update the optional features that depend on networks and gateways
      ansible.builtin.import_role:
        name: overlay.ovn.common
        tasks_from: feature_event
      vars:
        common_event: networks_changed
  post_tasks: [*finish_play]

- name: Detach NICs and stop ovn-controller if requested
  hosts: "{{ lookup('overlay.ovn._settings', 'hosts.chosen') or '!all' }}"
  gather_facts: false
  strategy: *linear
  pre_tasks: [*start_play]
  tasks:
    - name: Detach instance NICs
      ansible.builtin.include_role:
        name: overlay.ovn.instance_nic
        tasks_from: detach
      when: ovn_evacuate_nics | default('keep') == 'stop'

    - name: Stop ovn-controller
      ansible.builtin.include_role:
        name: overlay.ovn.common
        tasks_from: stop_controller
      when: ovn_evacuate_services | default('keep') == 'stop'
  post_tasks: [*finish_play]

- name: Summarize the changes
  hosts: "{{ [ovn_central_group | default('ovn_central')] + lookup('overlay.ovn._settings', 'hosts.chosen') }}"
  gather_facts: false
  strategy: *linear
  tasks:
    - name: Show and publish the summary
      ansible.builtin.import_role:
        name: overlay.ovn.common
        tasks_from: summary
