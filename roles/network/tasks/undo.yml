# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Each run keeps the way back on the central host that it worked on, which may be another one when the first is down or left out.
- name: List the undo history on each central host
  ansible.builtin.find:
    paths: "{{ __common_undo_dir }}"
    patterns: "[0-9]*.json"
  register: __network_kept

- name: Require all central hosts to be reachable for ovn_undo=last
  ansible.builtin.assert:
    that: ovn_undo | default('') != 'last' or ovn_northbound_host is defined or __network_silent | length == 0
    fail_msg: >-
      {{ __network_silent | join(', ') }} did not answer, and may keep a later change than the others. Name the one that is
      meant instead, as the playbook shows them without -e ovn_undo. Nothing was changed.
    quiet: true
  run_once: true
  vars:
    __network_silent: "{{ __common_central_hosts | difference(ansible_play_hosts) }}"

- name: Show the undo history of each central host
  ansible.builtin.debug:
    msg: "{{ __network_kept.files | map(attribute='path') | map('basename') | sort(reverse=true) }}"
  when:
    - ovn_undo is not defined
    - __common_central_hosts | length > 1

- name: Verify that one host has the undo records of all later changes
  ansible.builtin.assert:
    that: __network_kept.files | map(attribute='path') | map('basename') | select('gt', ovn_undo) | length == 0
    fail_msg: >-
      {{ inventory_hostname }} keeps changes that came after {{ ovn_undo }}, which {{ __network_keeper }} keeps. Take them back one by one,
      without ovn_undo_since. Nothing was changed.
    quiet: true
  any_errors_fatal: true
  when:
    - ovn_undo_since | default(false) | bool
    - ovn_undo is defined and inventory_hostname != __network_keeper

# Without a second word it is only shown.
- name: Roll back the network change selected by ovn_undo
  overlay.ovn.networks:
    # Whoever does not say which one is shown all.
    restore: "{{ ovn_undo | default('?', true) }}"
    restore_since: "{{ ovn_undo_since | default(omit) }}"
    backup: true
    backup_keep: "{{ __common_undo_keep }}"
    backup_dir: "{{ __common_undo_dir }}"
    backup_comment: "{{ __common_who }}, taking back {{ ovn_undo | default('?') }}"
    nb_connection: "{{ __common_northbound }}"
    sb_connection: "{{ __common_southbound }}"
    wait: "{{ 'none' if __network_undo_shown else ovn_wait | default('sb') }}"
    wait_timeout: "{{ ovn_wait_timeout | default(omit) }}"
  check_mode: "{{ __network_undo_shown }}"
  diff: true
  run_once: true
  delegate_to: "{{ __network_keeper }}"
  environment: "{{ __common_credentials }}"
  register: __network_undone

- name: Show the rollback summary
  ansible.builtin.debug:
    msg: >-
      {{ __network_undone.plan.entries.text }}
      {{ 'Nothing was changed. To do it: -e ovn_undo_confirm=true' if __network_undo_shown else '' }}
  run_once: true
