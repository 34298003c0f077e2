# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Permanently remove working or dead hosts from the RAFT clusters: -e ovn_hosts=host3 (or host2,host3). Use the IP address for a host that
# is no longer in the inventory. A reachable host's databases are deleted; the remaining members keep all data.
# Afterwards delete the host from ovn_central and run site.yml, which also joins a replacement host.
# A host that is also a chassis remains one until you run decommission.yml.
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
        common_playbook: central_remove

- name: Gather facts from the central hosts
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
    - name: Gather facts
      overlay.ovn._builtin:
        module: gather_facts
        args:
          gather_subset: ["!all", min, network]
      ignore_unreachable: true
      any_errors_fatal: false
  post_tasks:
    - &finish_play
      name: Record that a host finished this play
      overlay.ovn._plan:
        step: plan.play_order.finish
      run_once: true

- name: Remove central hosts
  hosts: "{{ ovn_central_group | default('ovn_central') }}"
  gather_facts: false
  strategy: *linear
  any_errors_fatal: true
  pre_tasks: [*start_play]
  tasks:
    - name: Check that no host serves another deployment
      ansible.builtin.import_role:
        name: overlay.ovn.common
        tasks_from: check_deployment
        rolespec_validate: false
      vars:
        common_removes_hosts: true

    - name: Remove the selected hosts from the RAFT clusters
      ansible.builtin.import_role:
        name: overlay.ovn.central
        tasks_from: remove

    - name: Remove the optional features that served the databases of the removed hosts
      ansible.builtin.import_role:
        name: overlay.ovn.common
        tasks_from: feature_event
      vars:
        common_event: central_removed
      when: inventory_hostname in __central_removal.answering
  post_tasks: [*finish_play]

- name: Summarize the changes
  hosts: "{{ ovn_central_group | default('ovn_central') }}"
  gather_facts: false
  strategy: *linear
  tasks:
    - name: Show and publish the summary
      ansible.builtin.import_role:
        name: overlay.ovn.common
        tasks_from: summary
