# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Every central host has a copy of the history, but one that was down lacks the changes made since.
- name: List the network changes recorded on each central host
  overlay.ovn.undo_history:
    path: "{{ __common_run.undo_dir }}"
  register: __network_kept

- name: Check that all central hosts are reachable before rolling back the latest change
  ansible.builtin.assert:
    that: ovn_undo | default('') != 'last' or ovn_northbound_host is defined or __network_silent | length == 0
    fail_msg: >-
      Cannot determine the last change to roll back, because host {{ __network_silent | join(', ') }} is unreachable and may have recorded a
      later one. Select the change by name instead. Nothing was changed. To select the latest change on the reachable hosts, use -e
      ovn_undo={{ __network_history | last | default('NAME') }}
    quiet: true
  run_once: true
  vars:
    __network_silent: "{{ __common_hosts.central | difference(ansible_play_hosts) }}"

- name: Show the network history entries that are missing on some central hosts
  ansible.builtin.debug:
    msg: "{{ __network_unreplicated | sort(reverse=true) }}"
  when:
    - ovn_undo is not defined
    - __network_unreplicated | length > 0

- name: Check that the change history is complete before rolling back several changes
  ansible.builtin.assert:
    that: __network_unreplicated | select('gt', ovn_undo | basename) | length == 0
    fail_msg: >-
      The undo history on host {{ __network_keeper }} is incomplete: host {{ inventory_hostname }} has additional records of changes made
      after {{ ovn_undo }}. Roll the changes back one by one, without ovn_undo_since. Nothing was changed.
    quiet: true
  any_errors_fatal: true
  when:
    - ovn_undo_since | default(false) | overlay.ovn._bool('ovn_undo_since')
    - ovn_undo is defined and inventory_hostname != __network_keeper

# Without a second word it is only shown.
- name: Roll back the network change named in the variable ovn_undo
  overlay.ovn.networks:
    # Whoever does not say which one is shown all.
    rollback: "{{ ovn_undo | default('?', true) }}"
    rollback_since: "{{ ovn_undo_since | default(omit) }}"
    backup: true
    backup_keep: "{{ __common_run.undo_keep }}"
    backup_dir: "{{ __common_run.undo_dir }}"
    backup_comment: "{{ __common_run.author }}, rollback of {{ ovn_undo | default('?') }}"
    nb_connection: "{{ __common_db.northbound }}"
    sb_connection: "{{ __common_db.southbound }}"
    wait: "{{ 'none' if __network_undo_shown else __common_run.wait }}"
    wait_timeout: "{{ ovn_wait_timeout | default(omit) }}"
  check_mode: "{{ __network_undo_shown }}"
  diff: true
  run_once: true
  delegate_to: "{{ __network_keeper }}"
  environment: "{{ __common_db.credentials }}"
  register: __network_undone

- name: Copy the history of network changes to all central hosts
  ansible.builtin.include_role:
    name: overlay.ovn.common
    tasks_from: replicate_history
  when: __network_undone.backup_file is defined
  run_once: true

- name: Show the rollback summary
  ansible.builtin.debug:
    msg: >-
      {{ __network_undone.plan.text }}
      {{ 'Nothing was changed. To apply the rollback, add -e ovn_undo_confirm=true' if __network_undo_shown else '' }}
  run_once: true
