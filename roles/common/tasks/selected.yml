# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# To be run on all hosts, always, before anything else. A play that --limit leaves no host, tags and groups that select nothing, are no
# errors to Ansible: the run would end green with nothing done.
# common_tags: those of the playbook. common_limit: whether it can run for some hosts.
# Who imported this playbook may run his own for hosts that have nothing to do with OVN.
- name: End the play if no OVN host is selected
  ansible.builtin.meta: end_play
  when:
    - playbook_dir | overlay.ovn.is_imported
    - ansible_play_hosts_all | intersect(__common_central_hosts + __common_chassis_hosts) | length == 0

- name: Validate --tags
  ansible.builtin.assert:
    that: __common_tags_unknown | length == 0
    fail_msg: >-
      Unknown tag {{ __common_tags_unknown | join(', ') }}. {{ 'This playbook supports the tags ' ~ (common_tags | join(', '))
      if common_tags is defined else 'This playbook has no tags, so run it without --tags' }}. Nothing was changed.
    quiet: true
  run_once: true
  vars:
    __common_tags_known: "{{ ['all'] + (common_tags + ['tagged'] if common_tags is defined else []) }}"
    __common_tags_unknown: >-
      {{ [] if playbook_dir | overlay.ovn.is_imported
         else ansible_run_tags | difference(__common_tags_known + (['always'] if ansible_run_tags | length > 1 else [])) }}

# A play that serves several parts would be left out with one of them. Other tags are others' affair: molecule always skips some.
- name: Validate --skip-tags
  ansible.builtin.assert:
    that: __common_tags_skipped | length == 0
    fail_msg: >-
      --skip-tags {{ __common_tags_skipped | join(',') }} would skip tasks that other stages need. Select the stages to run instead:
      --tags {{ common_tags | default([]) | reject('in', __common_tags_skipped) | join(',') }}. Nothing was changed.
    quiet: true
  run_once: true
  vars:
    __common_tags_skipped: "{{ ansible_skip_tags | intersect(common_tags | default([])) }}"

- name: Check that the inventory has central and chassis hosts
  ansible.builtin.assert:
    that: groups[item] | default([]) | length > 0
    fail_msg: >-
      The inventory has no host in the group {{ item }}. Add hosts to it, select another inventory with -i,
      or select another group with -e {{ 'ovn_central_group' if item == ovn_central_group | default('ovn_central')
      else 'ovn_chassis_group' }}=NAME. Nothing was changed.
    quiet: true
  loop:
    - "{{ ovn_central_group | default('ovn_central') }}"
    - "{{ ovn_chassis_group | default('ovn_chassis') }}"
  run_once: true

# The roles' own check would answer with the whole text, and speak of JSON.
- name: Check that list variables are not strings
  ansible.builtin.assert:
    that: __common_texts | length == 0
    fail_msg: >-
      {{ __common_texts | first | default('') }} must be a list, not a string. Pass it with -e @FILE or as JSON.
      To pass YAML from an AWX survey, use ovn_extra. Nothing was changed.
    quiet: true
  run_once: true
  vars:
    __common_texts: "{{ hostvars | overlay.ovn.texts_for_lists(inventory_hostname) }}"

# The filter also warns about misspelt variable names. The loop is empty unless a setting such as "ovn_wait: HV" needs correcting.
- name: Normalize the values of ovn_* variables
  ansible.builtin.set_fact:
    "{{ item.name }}": "{{ item.value }}"  # noqa: var-naming[no-jinja]
  loop: "{{ hostvars | overlay.ovn._review_variables(ansible_play_hosts_all) }}"
  delegate_to: "{{ item.host }}"
  delegate_facts: true
  run_once: true
  no_log: true

- name: Add the resources from ovn_extra
  ansible.builtin.import_tasks: extra.yml
  when: ovn_extra | default('', true) != ''
  run_once: true

# Who runs playbooks for others may always say one: ansible-rulebook does.
- name: Validate --limit
  ansible.builtin.assert:
    that: __common_left | length > 0 if common_limit | default(false) else __common_left_out | length == 0
    fail_msg: >-
      {{ '--limit ' ~ ansible_limit ~ ' matches no ' ~ __common_wanted if common_limit | default(false)
      else 'This playbook selects its own hosts. Run it without --limit ' ~ ansible_limit }}. Nothing was changed.
    quiet: true
  when: ansible_limit is defined
  run_once: true
  vars:
    __common_for_chassis: "{{ ansible_run_tags | difference(common_tags | default([]) | reject('eq', 'central')) | length == 0 }}"
    __common_wanted: "{{ 'chassis host, which the selected tags require' if __common_for_chassis else 'central or chassis host' }}"
    __common_left: >-
      {{ ansible_play_hosts_all | intersect(__common_chassis_hosts + ([] if __common_for_chassis else __common_central_hosts)) }}
    __common_left_out: "{{ groups['all'] | difference(ansible_play_hosts_all) }}"
