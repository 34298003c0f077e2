# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# To be run by one host for all: to skip it would take each of them a turn, in every run.
- name: Parse the additional resources defined in the variable ovn_extra
  ansible.builtin.set_fact:
    __common_extra: "{{ lookup('overlay.ovn._settings', 'resources.extended') | overlay.ovn._extra_lists(common_hosts[0], ovn_extra) }}"
  vars: &chassis
    common_hosts: ["{{ __common_hosts.some_chassis }}"]
  # Uplinks can contain BGP passwords.
  no_log: "{{ 'ovn_uplinks' in ovn_extra | string }}"

- name: Validate the additional resources defined in the variable ovn_extra
  ansible.builtin.assert:
    that: __common_extra.faults == ''
    fail_msg: "{{ __common_extra.faults }}"
    quiet: true

- name: Record which resource lists only the variable ovn_extra defines
  ansible.builtin.set_fact:
    __common_extra_only: "{{ __common_extra_only | default([]) + [item] }}"
  loop: "{{ __common_extra.lists | default([]) | list }}"
  when: lookup('overlay.ovn._settings', 'resources.extended')[common_hosts[0]][item] is none
  vars: *chassis

# The names are those of the roles' lists: the filter lets no others through.
- name: Merge the resources from the variable ovn_extra into the inventory variables
  ansible.builtin.set_fact:
    "{{ item[1] }}": "{{ merged.lists[item[1]] }}"  # noqa: var-naming[no-jinja]
  # The lists are read before the loop, because Ansible adds the fact of each item to the variables of the next.
  loop: "{{ lookup('overlay.ovn._settings', 'resources.extended') | dict2items | product(common_lists) | list }}"
  loop_control:
    label: "{{ item[0].key }} {{ item[1] }}"
  vars:
    common_hosts: "{{ ansible_play_hosts_all | intersect(__common_hosts.certified + __common_hosts.dns) }}"
    common_lists: "{{ __common_extra.lists | default([]) | reject('eq', 'ovn_instances') | list }}"
    merged: "{{ [item[0]] | items2dict | overlay.ovn._extra_lists(item[0].key, ovn_extra, item[1]) }}"
  delegate_to: "{{ item[0].key }}"
  delegate_facts: true
  no_log: "{{ 'ovn_uplinks' in ovn_extra | string }}"

# The name is that of the roles' list. One host reads it for all: a copy for each would cost hosts times instances.
- name: Add the instances from the variable ovn_extra to ovn_instances
  ansible.builtin.set_fact:
    ovn_instances: "{{ __common_extra.lists.ovn_instances }}"  # noqa: var-naming[no-role-prefix]
  when: __common_extra.lists.ovn_instances is defined

- name: Fail if --extra-vars overrides resources defined in the variable ovn_extra
  ansible.builtin.assert:
    that: hostvars[__common_hosts.some_chassis][item] == __common_extra.lists[item]
    fail_msg: >-
      The variable {{ item }} is set with -e and also in ovn_extra, so its items in ovn_extra would be ignored. Set the variable in only
      one of these places. Nothing was changed.
    quiet: true
  loop: "{{ __common_extra.lists | default([]) | list }}"
