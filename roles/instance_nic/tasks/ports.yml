# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Create, update or delete the logical switch ports of the NICs
  overlay.ovn.networks:
    return_bgp_routes: "{{ ansible_check_mode and lookup('ansible.builtin.vars', '__common_bgp_hosts') | length > 0 }}"
    network_nics: "{{ __common_nic_entries | overlay.ovn._with_extra_origin('network_nics', ovn_extra | default(none)) }}"
    origin: "{{ __common_origin | default(omit) }}"
    state: "{{ ovn_state | default(omit) }}"
    adopt: "{{ __common_base_names | length > 0 }}"
    backup: "{{ __common_run.undo_history }}"
    backup_dir: "{{ __common_run.undo_dir }}"
    backup_keep: "{{ __common_run.undo_keep }}"
    backup_comment: "{{ __common_run.author }}"
    nb_connection: "{{ __common_db.northbound }}"
    sb_connection: "{{ __common_db.southbound }}"
    wait: "{{ __common_run.wait }}"
    wait_timeout: "{{ ovn_wait_timeout | default(omit) }}"
  register: __instance_nic_made
  run_once: true
  delegate_to: "{{ __common_db.host }}"
  environment: "{{ __common_db.credentials }}"

- name: Copy the history of network changes to all central hosts
  ansible.builtin.include_role:
    name: overlay.ovn.common
    tasks_from: replicate_history
  when:
    - __instance_nic_made.backup_file is defined
    - not __instance_nic_history_later | default(false)
  run_once: true
