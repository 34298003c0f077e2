# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Serve the DNS zones of the networks (ovn_dns_zones). site.yml does this too, unless ovn_dns_auto_update is false.
# Use -e ovn_state=absent to stop serving the zones.
- name: Validate the inventory and command-line options
  hosts: "{{ lookup('overlay.ovn._settings', 'hosts.everyone') }}"
  tags: [always]
  gather_facts: false
  strategy: &linear "{{ lookup('overlay.ovn._settings', 'run.strategy') }}"
  tasks:
    - name: Validate the host selection and tags
      ansible.builtin.import_role:
        name: overlay.ovn.common
        tasks_from: selected
      vars:
        common_playbook: dns
        common_needs_root: false

- name: Gather facts from central hosts and DNS servers
  hosts: "{{ ovn_central_group | default('ovn_central') }}:{{ ovn_dns_group | default('ovn_dns') }}"
  gather_facts: false
  strategy: *linear
  pre_tasks:
    - &start_play
      name: Verify that a host finished the previous play
      overlay.ovn._plan:
        step: plan.play_order.start
      run_once: true
  tasks:
    - name: Gather facts
      overlay.ovn._builtin:
        module: gather_facts
        args:
          gather_subset: ["!all", min, network]

    - name: Require at least one DNS server in the inventory
      ansible.builtin.assert:
        that: groups[ovn_dns_group | default('ovn_dns')] | default([]) | length > 0
        fail_msg: >-
          The inventory has no host in the group {{ ovn_dns_group | default('ovn_dns') }}. Add the host that should serve the zones,
          or select another group with -e ovn_dns_group=NAME. Nothing was changed.
        quiet: true
      run_once: true

    - name: Check that no host serves another deployment
      ansible.builtin.import_role:
        name: overlay.ovn.common
        tasks_from: check_deployment
        rolespec_validate: false
  post_tasks:
    - &finish_play
      name: Record that a host finished this play
      overlay.ovn._plan:
        step: plan.play_order.finish
      run_once: true

- name: Configure DNS servers
  hosts: "{{ ovn_dns_group | default('ovn_dns') }}"
  gather_facts: false
  strategy: *linear
  pre_tasks:
    - *start_play

    - name: Issue client certificates for the northbound database
      ansible.builtin.import_role:
        name: overlay.ovn.common
        tasks_from: issue_certificates
  roles:
    - role: overlay.ovn.dns_zone
  post_tasks: [*finish_play]

- name: Summarize the changes
  hosts: "{{ ovn_central_group | default('ovn_central') }}:{{ ovn_dns_group | default('ovn_dns') }}"
  gather_facts: false
  strategy: *linear
  tasks:
    - name: Show and publish the summary
      ansible.builtin.import_role:
        name: overlay.ovn.common
        tasks_from: summary
