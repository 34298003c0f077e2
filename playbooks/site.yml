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
# Each optional feature also has a tag: ovn_backup_schedule, ovn_bgp, ovn_interconnect, ovn_ipsec, ovn_lxd and ovn_metrics.
# Resources that were removed from the inventory are listed in the summary. To delete them: -e ovn_prune=true
# A change that would disconnect chassis from the databases is rejected. To apply it anyway: -e ovn_central_force=true
# To update chassis and uplinks in batches, for changes that interrupt traffic: -e ovn_serial=1 (or 20%)
# To use other group names: -e ovn_central_group=NAME -e ovn_chassis_group=NAME -e ovn_gateways_group=NAME
- name: Validate the command-line options and inventory groups
  hosts: all:localhost
  tags: [always]
  gather_facts: false
  tasks:
    - name: Validate tags, host limit and inventory groups
      ansible.builtin.import_role:
        name: overlay.ovn.common
        tasks_from: selected
      vars:
        common_tags: &stages
          [central, chassis, uplinks, networks, nics, ovn_backup_schedule, ovn_bgp, ovn_interconnect, ovn_ipsec, ovn_lxd, ovn_metrics]
        common_limit: true

# The chassis come first, so that the resource lists are read from the same host as in the plays that apply them.
- name: Validate the inventory and read the current state of the hosts
  vars:
    __common_origin: "{{ ovn_origin | default('inventory', true) }}"
  hosts: &certified >-
    {{ [ovn_chassis_group | default('ovn_chassis'), ovn_central_group | default('ovn_central')]
       + groups[ovn_lxd_group | default('ovn_lxd')] | default([])
       + groups[ovn_clients_group | default('ovn_clients')] | default([]) }}
  tags: *stages
  gather_facts: true
  gather_subset: ["!all", min, network]
  tasks:
    - name: Require root privileges on the chassis
      ansible.builtin.import_role:
        name: overlay.ovn.common
        tasks_from: require_root

    - name: Validate references between uplinks, networks, instances and hosts
      ansible.builtin.import_role:
        name: overlay.ovn.preflight
      run_once: true

    - name: Compare the hosts and the databases with the inventory
      ansible.builtin.import_role:
        name: overlay.ovn.survey

# A play in which the survey found no work has no hosts. Otherwise it has its whole group, because Ansible ends the playbook when all
# hosts of a play fail, and one failed host must not stop the others.
- name: Validate the settings of optional features
  hosts: "{{ '!all' if hostvars.localhost.__survey_plan.idle.optional | default(true) else hostvars.localhost.__survey_plan.all }}"
  tags: *stages
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Validate the settings of each optional feature that the inventory enables
      ansible.builtin.include_role:
        name: overlay.ovn.{{ __common_optional_role.name }}
        tasks_from: validate
      loop: "{{ hostvars.localhost.__survey_plan.validated }}"
      loop_control:
        loop_var: __common_optional_role
        label: "{{ __common_optional_role.name }}"
      when: inventory_hostname in __common_optional_role.apply

- name: Validate managed uplink bridges
  hosts: "{{ '!all' if hostvars.localhost.__survey_plan.idle.uplink | default(false) else ovn_chassis_group | default('ovn_chassis') }}"
  tags: [uplinks]
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Validate the managed bridges of each gateway host whose uplinks differ from the inventory
      ansible.builtin.import_role:
        name: overlay.ovn.uplink
        tasks_from: validate_bridges
      when: inventory_hostname in hostvars.localhost.__survey_plan.hosts.uplink

- name: Check the firewalls of the hosts
  hosts: "{{ '!all' if hostvars.localhost.__survey_plan.idle.ports | default(true) else hostvars.localhost.__survey_plan.all }}"
  tags: [central, chassis]
  gather_facts: false
  tasks:
    - name: Warn about blocked database and tunnel ports
      ansible.builtin.import_role:
        name: overlay.ovn.common
        tasks_from: check_ports

- name: Verify that every chassis will stay connected to the database
  hosts: >-
    {{ '!all' if hostvars.localhost.__survey_plan.idle.central | default(false)
       else [ovn_central_group | default('ovn_central'), ovn_chassis_group | default('ovn_chassis')] }}
  tags: [central]
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Compare current and configured southbound database listeners
      ansible.builtin.include_role:
        name: overlay.ovn.central
        tasks_from: preflight
        apply:
          tags: [central]
      when: >-
        inventory_hostname in groups[ovn_central_group | default('ovn_central')]
        and ovn_manage_services | default(true) | overlay.ovn._bool('ovn_manage_services')

- name: Configure TLS certificates
  vars:
    __pki_is_planned: "{{ __pki_plan.faults | default(none) == '' }}"
  hosts: >-
    {{ '!all' if hostvars.localhost.__survey_plan.idle.pki | default(false)
       else [ovn_central_group | default('ovn_central'), ovn_chassis_group | default('ovn_chassis')]
            + groups[ovn_clients_group | default('ovn_clients')] | default([]) }}
  tags: [central, chassis]
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Issue and install host certificates
      ansible.builtin.import_role:
        name: overlay.ovn.common
        tasks_from: issue_certificates

- name: Configure the OVN databases and ovn-northd
  hosts: "{{ '!all' if hostvars.localhost.__survey_plan.idle.central | default(false) else ovn_central_group | default('ovn_central') }}"
  tags: [central]
  gather_facts: false
  any_errors_fatal: true
  roles:
    - role: overlay.ovn.central

- name: Find evacuated hosts
  hosts: "{{ '!all' if hostvars.localhost.__survey_plan.idle.membership | default(false) else ovn_chassis_group | default('ovn_chassis') }}"
  tags: [chassis, uplinks, networks, nics]
  gather_facts: false
  tasks:
    - name: Read the list of evacuated chassis
      ansible.builtin.import_role:
        name: overlay.ovn.common
        tasks_from: evacuated
      run_once: true

- name: Configure Open vSwitch and ovn-controller
  hosts: "{{ '!all' if hostvars.localhost.__survey_plan.idle.chassis | default(false) else ovn_chassis_group | default('ovn_chassis') }}"
  serial: "{{ ovn_serial | default('100%') }}"
  tags: [chassis]
  gather_facts: false
  tasks:
    - name: Skip evacuated hosts
      ansible.builtin.meta: end_host
      when: inventory_hostname in __common_evacuated

    - name: Configure each chassis whose settings differ from the inventory
      ansible.builtin.include_role:
        name: overlay.ovn.chassis
      when: inventory_hostname in hostvars.localhost.__survey_plan.hosts.chassis

- name: Configure optional features that networks depend on, such as IPsec
  hosts: "{{ '!all' if hostvars.localhost.__survey_plan.idle.early_optional | default(true) else hostvars.localhost.__survey_plan.all }}"
  tags: *stages
  gather_facts: false
  tasks:
    - name: Apply or remove each optional feature that networks depend on
      ansible.builtin.include_role:
        name: overlay.ovn.common
        tasks_from: optional_role
      loop: "{{ hostvars.localhost.__survey_plan.optional | selectattr('early') }}"
      loop_control:
        loop_var: __common_optional_role
        label: "{{ __common_optional_role.name }}"

- name: Configure uplinks on gateway hosts
  hosts: "{{ '!all' if hostvars.localhost.__survey_plan.idle.uplink | default(false) else ovn_chassis_group | default('ovn_chassis') }}"
  serial: "{{ ovn_serial | default('100%') }}"
  tags: [uplinks]
  gather_facts: false
  tasks:
    - name: Skip evacuated hosts
      ansible.builtin.meta: end_host
      when: inventory_hostname in __common_evacuated

    - name: Configure each gateway host whose uplinks differ from the inventory
      ansible.builtin.include_role:
        name: overlay.ovn.uplink
      when: inventory_hostname in hostvars.localhost.__survey_plan.hosts.uplink

- name: Configure networks
  vars:
    __common_document_is_current: "{{ hostvars.localhost.__survey_plan.idle.membership and hostvars.localhost.__survey_plan.idle.chassis }}"
    __common_origin: "{{ ovn_origin | default('inventory', true) }}"
  hosts: "{{ '!all' if hostvars.localhost.__survey_plan.idle.network | default(false) else ovn_chassis_group | default('ovn_chassis') }}"
  tags: [networks]
  gather_facts: false
  tasks:
    - name: Skip evacuated hosts
      ansible.builtin.meta: end_host
      when: inventory_hostname in __common_evacuated

    - name: Test the tunnels of hosts that become gateways of working networks
      ansible.builtin.import_role:
        name: overlay.ovn.network
        tasks_from: admit_gateways

    - name: Find NICs that were removed from the inventory and must be deleted
      ansible.builtin.include_role:
        name: overlay.ovn.network
        tasks_from: plan_prune
        apply:
          tags: [networks]
      when:
        - ovn_prune | default(false) | overlay.ovn._bool('ovn_prune')
        - __network_validated.orphans is not defined or __network_validated.orphans | selectattr('lsp', 'defined') | length > 0
      run_once: true

    - name: Detach deleted NICs from their instances
      ansible.builtin.import_role:
        name: overlay.ovn.instance_nic
        tasks_from: absent
        rolespec_validate: false

    - name: Apply the network configuration
      ansible.builtin.import_role:
        name: overlay.ovn.network
        rolespec_validate: false

    - name: Populate the neighbour caches of the logical routers
      ansible.builtin.import_role:
        name: overlay.ovn.uplink
        tasks_from: warm_neighbours
        rolespec_validate: false

- name: Configure instance NICs
  vars:
    __common_origin: "{{ ovn_origin | default('inventory', true) }}"
  hosts: >-
    {{ '!all' if hostvars.localhost.__survey_plan.idle.instance_nic | default(false)
       else ovn_chassis_group | default('ovn_chassis') }}
  tags: [nics]
  gather_facts: false
  pre_tasks:
    - name: Skip evacuated hosts
      ansible.builtin.meta: end_host
      when: inventory_hostname in __common_evacuated
  tasks:
    - name: Create and attach instance NICs
      ansible.builtin.import_role:
        name: overlay.ovn.instance_nic
        rolespec_validate: false
      vars:
        __instance_nic_told_later: true
        __instance_nic_hosts: "{{ hostvars.localhost.__survey_plan.hosts.instance_nic }}"

- name: Configure optional features such as BGP and metrics
  hosts: "{{ '!all' if hostvars.localhost.__survey_plan.idle.late_optional | default(true) else hostvars.localhost.__survey_plan.all }}"
  tags: *stages
  gather_facts: false
  tasks:
    - name: Apply or remove each optional feature
      ansible.builtin.include_role:
        name: overlay.ovn.common
        tasks_from: optional_role
      loop: "{{ hostvars.localhost.__survey_plan.optional | rejectattr('early') }}"
      loop_control:
        loop_var: __common_optional_role
        label: "{{ __common_optional_role.name }}"

# A run with --limit changes the networks of all hosts, so the other gateways would announce outdated prefixes.
- name: Update BGP prefixes on gateways outside the host limit
  hosts: >-
    {{ hostvars.localhost.__survey_plan.all
       if hostvars.localhost.__survey_plan is defined and hostvars | overlay.ovn._bgp_hosts(
            groups[ovn_chassis_group | default('ovn_chassis')] | default([]) | difference(hostvars.localhost.__survey_plan.all))
       else '!all' }}
  tags: [networks, nics]
  gather_facts: false
  tasks:
    - name: Update the prefixes that the other gateway hosts announce by BGP
      ansible.builtin.include_role:
        name: overlay.ovn.bgp
        tasks_from: refresh
      vars:
        __bgp_already_updated: "{{ ansible_play_hosts }}"
      run_once: true

- name: Remove obsolete gateways and uplinks
  hosts: "{{ '!all' if hostvars.localhost.__survey_plan.idle.removal | default(false) else ovn_chassis_group | default('ovn_chassis') }}"
  tags: [uplinks, networks]
  gather_facts: false
  tasks:
    - name: Skip the gateway cleanup if the host is evacuated or a required tag is not selected
      ansible.builtin.meta: end_host
      when: inventory_hostname in __common_evacuated or __common_run.tags | intersect(['uplinks', 'networks']) | length == 1

    - name: Remove former gateways from HA chassis groups and delete obsolete uplinks
      block:
        - name: Remove obsolete gateways and uplinks from the northbound database
          ansible.builtin.import_role:
            name: overlay.ovn.network
            tasks_from: left

        - name: Detach hosts from uplinks that they no longer use
          ansible.builtin.import_role:
            name: overlay.ovn.uplink
            tasks_from: left
      always:
        # Where they cannot leave, the run ends with this play.
        - name: Report NICs that could not be attached
          ansible.builtin.import_role:
            name: overlay.ovn.instance_nic
            tasks_from: report_unserved
          when: __instance_nic_settled is defined

- name: Report NIC attachment failures
  hosts: >-
    {{ '!all' if hostvars.localhost.__survey_plan.idle.instance_nic | default(false)
       else ovn_chassis_group | default('ovn_chassis') }}
  tags: [nics]
  gather_facts: false
  tasks:
    # In a run without tags the play before has named them.
    - name: Skip hosts that have no NIC failures left to report
      ansible.builtin.meta: end_host
      when: inventory_hostname in __common_evacuated or __common_run.tags == ['all']

    - name: Report NICs that could not be attached
      ansible.builtin.import_role:
        name: overlay.ovn.instance_nic
        tasks_from: report_unserved
      when: __common_assigned.present

- name: Summarize the changes
  hosts: *certified
  gather_facts: false
  tags: *stages
  tasks:
    - name: Publish the summary of changes as an AWX job artifact
      ansible.builtin.set_stats:
        data:
          ovn_plan: >-
            {{ hostvars
               | overlay.ovn.run_plan(ansible_play_hosts_all, hostvars.localhost.__survey_plan.networks_unchanged | default(false)) }}
      register: handed
      run_once: true

    - name: Show the summary of changes
      ansible.builtin.debug:
        msg: "{{ handed.ansible_stats.data.ovn_plan.lines }}"
      run_once: true

# After the summary, because a failed expectation ends the run although the changes were applied.
- name: Verify network reachability
  hosts: >-
    {{ '!all' if hostvars.localhost.__survey_plan.idle.expectations | default(false)
       else ovn_chassis_group | default('ovn_chassis') }}
  tags: [networks, nics]
  gather_facts: false
  tasks:
    - name: Run the reachability tests defined in the variable ovn_expectations
      ansible.builtin.import_role:
        name: overlay.ovn.network
        tasks_from: expect
