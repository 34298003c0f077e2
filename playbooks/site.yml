# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Deploy OVN and the networks that the inventory describes. See playbooks/inventory.example for the variables.
# Use --tags to run one or more stages. Every stage validates the inventory first.
#   central    the OVN databases and ovn-northd
#   chassis    Open vSwitch, ovn-controller and the chassis settings
#   uplinks    uplinks on the gateway hosts. To add or remove gateways of networks, use --tags uplinks,networks
#   networks   networks, ACLs, address sets, forwards, load balancers, peerings and the logical ports of NICs
#   nics       the logical ports of NICs and their host interfaces
# Each optional feature also has a tag that begins with ovn_.
# A dry run prints a plan ID. To apply only that plan: -e ovn_plan_id=ID
# To make a dry run fail if it finds changes: -e ovn_plan_verify=true
# Resources that were removed from the inventory are listed in the summary. To delete them: -e ovn_prune=true
# A change that would disconnect chassis from the databases is rejected. To apply it anyway: -e ovn_central_force=true
# To update chassis and uplinks in batches, for changes that interrupt traffic: -e ovn_serial=1 (or 20%)
# To use other group names: -e ovn_central_group=NAME -e ovn_chassis_group=NAME -e ovn_gateways_group=NAME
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
        common_playbook: site
        common_tags: &stages
          [central, chassis, uplinks, networks, nics,
           ovn_backup_schedule, ovn_bgp, ovn_containers, ovn_dns_zone, ovn_external_ports, ovn_interconnect, ovn_ipsec, ovn_lxd,
           ovn_metrics, ovn_published_ports, ovn_underlay_firewall, ovn_uplink_failover, ovn_host_firewall, ovn_package_holds]
        common_limit: true

# The chassis come first, so that the resource lists are read from the same host as in the plays that apply them.
- name: Compare the site with the inventory and plan the changes
  vars: {__common_play: survey}
  hosts: >-
    {{ [ovn_chassis_group | default('ovn_chassis'), ovn_central_group | default('ovn_central')]
       + lookup('overlay.ovn._settings', 'contract.hooks:Hooks.clients')
       + groups[ovn_clients_group | default('ovn_clients')] | default([]) }}
  tags: *stages
  gather_facts: false
  strategy: *linear
  roles:
    - role: overlay.ovn.survey

# Each remaining play runs those of its roles that plugins/plugin_utils/plan/site.py planned. A play without work has no hosts.
# ansible-lint reads merged keys as the first keys, so its key-order rule is disabled for these plays and tasks.
- name: Validate the changes on the hosts  # noqa: key-order[play]
  vars: {__common_play: validation}
  any_errors_fatal: true
  <<: &planned_play
    <<: &planned_hosts
      hosts: "{{ lookup('overlay.ovn._settings', 'settings.work:Work.pattern') }}"
      tags: *stages
      gather_facts: false
      strategy: *linear
    pre_tasks: &start
      - name: Verify that a host finished the previous play
        overlay.ovn._plan:
          step: plan.play_order.start
        run_once: true  # noqa: run-once[task]
    post_tasks:
      - name: Record that a host finished this play
        overlay.ovn._plan:
          step: plan.play_order.finish
        run_once: true  # noqa: run-once[task]
  tasks:
    - name: Run the planned roles  # noqa: key-order[task]
      <<: &planned_roles
        ansible.builtin.include_role:
          name: overlay.ovn.{{ __common_step.include.role }}
          tasks_from: "{{ __common_step.include.entry }}"
        loop: "{{ query('overlay.ovn._settings', 'settings.work:Work.steps')[0] }}"
        loop_control:
          loop_var: __common_step
          label: "{{ __common_step.role }}/{{ __common_step.entry }}"

- name: Configure TLS certificates  # noqa: key-order[play]
  vars: {__common_play: certificates}
  any_errors_fatal: true
  <<: *planned_play
  tasks:
    - name: Run the planned roles  # noqa: key-order[task]
      <<: *planned_roles

- name: Configure the firewalls of the hosts  # noqa: key-order[play]
  vars: {__common_play: first_features}
  <<: *planned_hosts
  pre_tasks: *start
  tasks:
    - name: Run the planned roles  # noqa: key-order[task]
      <<: *planned_roles
  # The earlier plays end at the first failure, but this one can lose the central hosts and continue.
  post_tasks:
    - name: Record that a host finished this play
      overlay.ovn._plan:
        step: plan.play_order.finish
        next_group: "{{ 'ovn_central' if lookup('overlay.ovn._settings', 'settings.work:Work.configures_databases') else '' }}"
      run_once: true  # noqa: run-once[task]

- name: Configure the OVN databases and ovn-northd  # noqa: key-order[play]
  vars: {__common_play: databases}
  any_errors_fatal: true
  <<: *planned_play
  tasks:
    - name: Run the planned roles  # noqa: key-order[task]
      <<: *planned_roles

- name: Configure Open vSwitch and ovn-controller  # noqa: key-order[play]
  vars: {__common_play: chassis}
  serial: "{{ lookup('overlay.ovn._settings', 'settings.work:Work.serial') }}"
  <<: *planned_play
  tasks:
    - name: Run the planned roles  # noqa: key-order[task]
      <<: *planned_roles

- name: Configure optional features that networks depend on  # noqa: key-order[play]
  vars: {__common_play: early_features}
  <<: *planned_play
  tasks:
    - name: Run the planned roles  # noqa: key-order[task]
      <<: *planned_roles

- name: Configure uplinks on gateway hosts  # noqa: key-order[play]
  vars: {__common_play: uplinks}
  serial: "{{ lookup('overlay.ovn._settings', 'settings.work:Work.serial') }}"
  <<: *planned_play
  tasks:
    - name: Run the planned roles  # noqa: key-order[task]
      <<: *planned_roles

- name: Configure networks and instance NICs  # noqa: key-order[play]
  vars: {__common_play: networks}
  <<: *planned_play
  tasks:
    - name: Run the planned roles  # noqa: key-order[task]
      <<: *planned_roles

- name: Configure the other optional features  # noqa: key-order[play]
  vars: {__common_play: late_features}
  <<: *planned_play
  tasks:
    - name: Run the planned roles  # noqa: key-order[task]
      <<: *planned_roles

- name: Remove obsolete gateways and uplinks  # noqa: key-order[play]
  vars: {__common_play: removal}
  <<: *planned_play
  tasks:
    - name: Run the planned roles  # noqa: key-order[task]
      <<: *planned_roles

# If no host finished the previous play, the summary is still published, and then fails.
- name: Summarize the changes and verify reachability  # noqa: key-order[play]
  vars: {__common_play: summary}
  <<: *planned_hosts
  tasks:
    - name: Run the planned roles  # noqa: key-order[task]
      <<: *planned_roles
      run_once: true  # noqa: run-once[task]
