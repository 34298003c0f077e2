# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Permanently remove working or dead hosts from the RAFT clusters: -e ovn_hosts=host3 (or host2,host3). Use the IP address for a host that
# is no longer in the inventory. A reachable host's databases are deleted; the remaining members keep all data.
# Afterwards delete the host from ovn_central and run site.yml, which also joins a replacement host.
# A host that is also a chassis remains one until you run decommission.yml.
- name: Validate the command-line options and inventory groups
  hosts: all:localhost
  tags: [always]
  gather_facts: false
  tasks:
    - name: Validate tags, host limit and inventory groups
      ansible.builtin.import_role:
        name: overlay.ovn.common
        tasks_from: selected

- name: Gather facts from the central hosts
  hosts: "{{ ovn_central_group | default('ovn_central') }}"
  gather_facts: false
  ignore_unreachable: true
  tasks:
    - name: Gather facts
      overlay.ovn._builtin:
        module: gather_facts
        args:
          gather_subset: ["!all", min, network]

- name: Remove central hosts
  hosts: "{{ ovn_central_group | default('ovn_central') }}"
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Remove the selected hosts from the RAFT clusters
      ansible.builtin.import_role:
        name: overlay.ovn.central
        tasks_from: remove

    - name: Remove the backup timer from the removed hosts
      ansible.builtin.include_role:
        name: overlay.ovn.common
        tasks_from: optional_role
      when: inventory_hostname in __central_removal.answering
      vars:
        __common_optional_role:
          name: backup_schedule
          line: ""
          apply: []
          record: []
          remove: "{{ __central_removal.answering }}"
          unrecord: "{{ __central_removal.answering }}"

    - name: Remove the metrics timer from the removed hosts that are not chassis
      ansible.builtin.include_role:
        name: overlay.ovn.common
        tasks_from: optional_role
      when:
        - inventory_hostname in __central_removal.answering
        - inventory_hostname not in groups[ovn_chassis_group | default('ovn_chassis')] | default([])
      vars:
        __common_optional_role:
          name: metrics
          line: ""
          apply: []
          record: []
          remove: "{{ __central_removal.answering }}"
          unrecord: "{{ __central_removal.answering }}"

    - name: Stop collecting database metrics on the removed hosts that remain chassis
      ansible.builtin.include_role:
        name: overlay.ovn.metrics
        tasks_from: chassis_only
      when:
        - inventory_hostname in __central_removal.answering
        - inventory_hostname in groups[ovn_chassis_group | default('ovn_chassis')] | default([])
        - ovn_metrics | default(false, true) | overlay.ovn._bool('ovn_metrics')

- name: Summarize the changes
  hosts: "{{ ovn_central_group | default('ovn_central') }}"
  gather_facts: false
  tasks:
    - name: Show and publish the summary
      ansible.builtin.import_role:
        name: overlay.ovn.common
        tasks_from: summary
