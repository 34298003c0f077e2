# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Warn about input that has no effect in this play
  overlay.ovn._plan:
    step: plan.role_review.enter
  register: __common_entered  # noqa: var-naming[no-role-prefix]
  when: __common_play is not defined

- name: Check the deployment and find the evacuated hosts, unless the playbook already did
  ansible.builtin.include_role:
    name: overlay.ovn.common
    tasks_from: "{{ __common_check }}"
  loop: "{{ query('overlay.ovn._settings', 'plan.role_review:Preparation.files')[0] }}"
  loop_control:
    loop_var: __common_check

- name: Plan the uplinks of the host
  overlay.ovn._plan:
    step: plan.uplinks.prepare
  register: __uplink_planned

- name: Install nftables and dnsmasq for the managed bridges
  ansible.builtin.import_role:
    name: overlay.ovn.common
    tasks_from: packages
  vars:
    common_packages: "{{ __uplink_planned.packages }}"
  when: __uplink_planned.packages | length > 0

- name: Update the features that managed bridges need, unless the site playbook plans them
  ansible.builtin.import_role:
    name: overlay.ovn.common
    tasks_from: feature_event
  vars:
    common_event: uplink_role

# The network role makes a host a gateway only if this result shows that all its uplinks are attached.
- name: Attach or detach the uplinks of the gateway host  # noqa: args[module]
  overlay.ovn.uplink:
  module_defaults:
    overlay.ovn.uplink: "{{ item | default({}) }}"
  loop: "{{ __uplink_planned.uplinks }}"
  loop_control:
    label: "{{ item.name }}"
  environment:
    OVN_ACCEPT_FORMAT: "{{ ovn_accept_format | default('', true) }}"
  register: __uplink_wired
