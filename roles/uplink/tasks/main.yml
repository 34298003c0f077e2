# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Check that no host serves another deployment, unless the playbook already did
  ansible.builtin.include_role:
    name: overlay.ovn.common
    tasks_from: check_deployment
  when: lookup('overlay.ovn._settings', 'plan.deployment:Verification.pending')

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
  register: __uplink_wired
