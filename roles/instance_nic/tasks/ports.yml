# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Create, update or delete the logical switch ports of the NICs
  overlay.ovn.networks:
    network_nics: "{{ __common_nic_entries }}"
    state: "{{ ovn_state | default(omit) }}"
    adopt: "{{ __common_base_names | length > 0 }}"
    backup: "{{ __common_backup }}"
    backup_dir: "{{ __common_undo_dir }}"
    backup_keep: "{{ __common_undo_keep }}"
    backup_comment: "{{ __common_who }}"
    nb_connection: "{{ __common_northbound }}"
    sb_connection: "{{ __common_southbound }}"
    wait: "{{ ovn_wait | default('sb') }}"
    wait_timeout: "{{ ovn_wait_timeout | default(omit) }}"
  register: __instance_nic_made
  run_once: true
  delegate_to: "{{ __common_northbound_host }}"
  environment: "{{ __common_credentials }}"
