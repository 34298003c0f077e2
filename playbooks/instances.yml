# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Apply only the NICs of selected instances, which is faster than site.yml: -e ovn_only=c17 (or c17,c18)
# The NICs are attached, updated, moved or (with state: absent in ovn_instances) deleted. Their networks, ACLs and chassis must
# already exist. Other inventory changes are not applied until site.yml runs.
- name: Validate the command-line options and inventory groups
  hosts: all:localhost
  tags: [always]
  gather_facts: false
  tasks:
    - name: Validate tags, host limit and inventory groups
      ansible.builtin.import_role:
        name: overlay.ovn.common
        tasks_from: selected

- name: Find the addresses of the central hosts
  hosts: "{{ ovn_central_group | default('ovn_central') }}"
  gather_facts: false
  tasks:
    - name: Gather facts from central hosts whose addresses are not in the inventory
      ansible.builtin.import_role:
        name: overlay.ovn.common
        tasks_from: central_facts

- name: Validate the playbook variables
  hosts: "{{ ovn_central_group | default('ovn_central') }}"
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Validate references between uplinks, networks, instances and hosts
      ansible.builtin.import_role:
        name: overlay.ovn.preflight
      run_once: true

    - name: Limit the run to the instances named in the variable ovn_only
      ansible.builtin.import_role:
        name: overlay.ovn.common
        tasks_from: only
      run_once: true

- name: Configure instance NICs
  vars:
    __common_origin: "{{ ovn_origin | default('inventory', true) }}"
    __common_document_is_current: true
  hosts: ovn_touched
  gather_facts: false
  tasks:
    - name: Report the evacuated hosts that this run skips
      ansible.builtin.debug:
        msg: "Skipping evacuated host {{ item }}. To end its evacuation, run overlay.ovn.return_to_service with -e ovn_hosts={{ item }}."
      loop: "{{ __common_evacuated | select('in', ansible_play_hosts) | list }}"
      run_once: true

    - name: Skip evacuated hosts
      ansible.builtin.meta: end_host
      when: inventory_hostname in __common_evacuated

    - name: Apply the NICs and update BGP
      block:
        - name: Create and attach instance NICs
          ansible.builtin.import_role:
            name: overlay.ovn.instance_nic
            rolespec_validate: false
          vars:
            __instance_nic_history_later: true
      # The database has changed even if a NIC could not be attached.
      always:
        - name: Update the prefixes that the gateway hosts announce by BGP
          ansible.builtin.include_role:
            name: overlay.ovn.bgp
            tasks_from: refresh
          when: __common_bgp_hosts | length > 0
          run_once: true

        # This comes last so that the instances do not wait for it.
        - name: Copy the history of network changes to all central hosts
          ansible.builtin.include_role:
            name: overlay.ovn.common
            tasks_from: replicate_history
          when: __instance_nic_made.backup_file is defined
          run_once: true
