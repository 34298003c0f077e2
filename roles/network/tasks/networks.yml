# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Determine which network resources are eligible for automatic deletion
  ansible.builtin.set_fact:
    __network_prune: "{{ hostvars | overlay.ovn._prune_scope(__network_run) if __network_finds_orphans else {} }}"
  run_once: true

- name: Create, update or delete networks, ACLs, forwards, load balancers, peerings and NIC ports
  overlay.ovn.networks:
    uplinks: >-
      {{ (__network_uplinks if ovn_state | default('present') == 'present' else __network_free_uplinks)
         | overlay.ovn._with_extra_origin('uplinks', ovn_extra | default(none)) }}
    networks: "{{ __network_entries | overlay.ovn._with_extra_origin('networks', ovn_extra | default(none)) }}"
    network_address_sets: >-
      {{ ovn_network_address_sets | default([], true)
         | overlay.ovn._with_extra_origin('network_address_sets', ovn_extra | default(none)) }}
    network_acls: "{{ ovn_network_acls | default([], true) | overlay.ovn._with_extra_origin('network_acls', ovn_extra | default(none)) }}"
    network_forwards: >-
      {{ ovn_network_forwards | default([], true)
         | overlay.ovn._with_extra_origin('network_forwards', ovn_extra | default(none)) }}
    network_load_balancers: >-
      {{ ovn_network_load_balancers | default([], true)
         | overlay.ovn._with_extra_origin('network_load_balancers', ovn_extra | default(none)) }}
    network_peers: >-
      {{ ovn_network_peers | default([], true) | overlay.ovn._with_extra_origin('network_peers', ovn_extra | default(none)) }}
    network_nics: "{{ __common_nic_entries | overlay.ovn._with_extra_origin('network_nics', ovn_extra | default(none)) }}"
    origin: "{{ __common_origin | default(omit) }}"
    prune: "{{ __network_prune.prune | default(omit) }}"
    ignore: "{{ __network_prune.ignore | default(omit) }}"
    max_deletes: "{{ ovn_prune_max_deletes | string }}"
    allow_empty: "{{ ovn_prune_allow_empty | default(omit) }}"
    state: "{{ ovn_state | default(omit) }}"
    force: "{{ ovn_networks_force | default(omit) }}"
    adopt: "{{ __common_base_names | length > 0 }}"
    expectations: "{{ ovn_expectations if __network_rehearsed else omit }}"
    graph: "{{ __common_graph_formats[ovn_plan_graph | splitext | last] | default('html') if __network_drawn else omit }}"
    return_bgp_routes: >-
      {{ ansible_check_mode and not __network_judging and lookup('ansible.builtin.vars', '__common_bgp_hosts') | length > 0 }}
    backup: "{{ __common_run.undo_history and not __network_judging }}"
    backup_dir: "{{ __common_run.undo_dir }}"
    backup_keep: "{{ __common_run.undo_keep }}"
    backup_comment: "{{ __common_run.author }}"
    unmet: "{{ 'fail' if __common_rehearsal_required else 'warn' }}"
    nb_connection: "{{ __common_db.northbound }}"
    sb_connection: "{{ __common_db.southbound }}"
    # Judging waits for nothing, and the library that waiting needs may only come with the real run.
    wait: "{{ 'none' if __network_judging or ansible_check_mode and __network_library_comes else __common_run.wait }}"
    wait_timeout: "{{ ovn_wait_timeout | default(omit) }}"
    timeout: "{{ 1 if __network_judging and __common_remembered.document is not defined else omit }}"
  check_mode: "{{ ansible_check_mode or __network_judging }}"
  changed_when: __network_made is changed and not __network_judging
  # A database that is not there yet, or is busy, is told when it is time.
  failed_when: >-
    __network_made is failed
    and (not __network_judging or __network_planning_prune is defined or __network_made.faults is defined
         or __network_rehearsed and __common_rehearsal_required)
  register: __network_made
  run_once: true
  delegate_to: "{{ __common_db.host }}"
  environment: "{{ __common_db.credentials }}"
  vars:
    # Networks are everybody's, so a run for some hosts makes the ports of all.
    __common_nic_hosts: "{{ __common_hosts.chassis }}"

- name: Report the results of simulating the network change
  ansible.builtin.include_tasks: rehearsal.yml
  when: __network_rehearsed or __network_drawn
  run_once: true
