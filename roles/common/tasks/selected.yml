# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# To be run on all hosts, always, before anything else. A play that --limit leaves no host, tags and groups that select nothing, are no
# errors to Ansible: the run would end green with nothing done.
# common_tags: those of the playbook. common_limit: whether it can run for some hosts.
# Who imported this playbook may run his own for hosts that have nothing to do with OVN.
- name: Stay out of a run that is for other hosts
  ansible.builtin.meta: end_play
  when:
    - playbook_dir | overlay.ovn.is_imported
    - ansible_play_hosts_all | intersect(__common_central_hosts + __common_chassis_hosts) | length == 0

- name: Refuse tags that select nothing
  ansible.builtin.assert:
    that: __common_tags_unknown | length == 0
    fail_msg: >-
      There is no tag {{ __common_tags_unknown | join(', ') }}. {{ 'The parts of this playbook are ' ~ (common_tags | join(', '))
      if common_tags is defined else 'This playbook has no tags: leave --tags out' }}. Nothing was changed.
    quiet: true
  run_once: true
  vars:
    __common_tags_known: "{{ ['all'] + (common_tags + ['tagged'] if common_tags is defined else []) }}"
    __common_tags_unknown: >-
      {{ [] if playbook_dir | overlay.ovn.is_imported
         else ansible_run_tags | difference(__common_tags_known + (['always'] if ansible_run_tags | length > 1 else [])) }}

# A play that serves several parts would be left out with one of them. Other tags are others' affair: molecule always skips some.
- name: Refuse to skip a part
  ansible.builtin.assert:
    that: __common_tags_skipped | length == 0
    fail_msg: >-
      --skip-tags {{ __common_tags_skipped | join(',') }} would leave out what other parts need. Say what is to be done instead:
      --tags {{ common_tags | default([]) | reject('in', __common_tags_skipped) | join(',') }}. Nothing was changed.
    quiet: true
  run_once: true
  vars:
    __common_tags_skipped: "{{ ansible_skip_tags | intersect(common_tags | default([])) }}"

- name: Refuse an inventory without central or chassis hosts
  ansible.builtin.assert:
    that: groups[item] | default([]) | length > 0
    fail_msg: >-
      The inventory has no host in the group {{ item }}. Add hosts to it, give the right inventory with -i,
      or name your own group with -e {{ 'ovn_central_group' if item == ovn_central_group | default('ovn_central')
      else 'ovn_chassis_group' }}=NAME. Nothing was changed.
    quiet: true
  loop:
    - "{{ ovn_central_group | default('ovn_central') }}"
    - "{{ ovn_chassis_group | default('ovn_chassis') }}"
  run_once: true

# The roles' own check would answer with the whole text, and speak of JSON.
- name: Refuse a text where a list belongs
  ansible.builtin.assert:
    that: __common_texts | length == 0
    fail_msg: >-
      {{ __common_texts | first | default('') }} is a text, and must be a list. Give it with -e @FILE, or as JSON; YAML from
      a survey goes into ovn_extra. Nothing was changed.
    quiet: true
  run_once: true
  vars:
    __common_texts: "{{ hostvars | overlay.ovn.texts_for_lists(inventory_hostname) }}"

- name: Add the entries that this run was given
  ansible.builtin.import_tasks: extra.yml
  when: ovn_extra | default('', true) != ''
  run_once: true

# Who runs playbooks for others may always say one: ansible-rulebook does.
- name: Refuse a limit that leaves out what this playbook is for
  ansible.builtin.assert:
    that: __common_left | length > 0 if common_limit | default(false) else __common_left_out | length == 0
    fail_msg: >-
      {{ 'None of the hosts that --limit ' ~ ansible_limit ~ ' leaves is ' ~ __common_wanted if common_limit | default(false)
      else 'This playbook finds the hosts that it is for by itself: leave --limit ' ~ ansible_limit ~ ' out' }}. Nothing was changed.
    quiet: true
  when: ansible_limit is defined
  run_once: true
  vars:
    __common_for_chassis: "{{ ansible_run_tags | difference(common_tags | default([]) | reject('eq', 'central')) | length == 0 }}"
    __common_wanted: "{{ 'a chassis, which these tags are for' if __common_for_chassis else 'a central host or a chassis' }}"
    __common_left: >-
      {{ ansible_play_hosts_all | intersect(__common_chassis_hosts + ([] if __common_for_chassis else __common_central_hosts)) }}
    __common_left_out: "{{ groups['all'] | difference(ansible_play_hosts_all) }}"
