# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Warn about input that has no effect in this play
  overlay.ovn._plan:
    step: plan.role_review.enter
  when: __common_play is not defined

- name: Prepare all members, which connect as soon as one of them gets the endpoints
  when: ovn_state | default('present') == 'present'
  block:
    - name: Validate the LXD or Incus host
      ansible.builtin.include_tasks: validate.yml
      when: __common_play is not defined

    - name: Link the client certificate for LXD or Incus  # noqa: args[module]
      overlay.ovn.lxd_connection:
        state: prepared
      module_defaults:
        overlay.ovn.lxd_connection: "{{ __lxd_arguments }}"
      register: __lxd_prepared

    - name: Verify that no member has failed since the validation
      overlay.ovn._plan:
        step: features.lxd.feature.require_cluster

- name: Verify that the strategy of the play restarts one member at a time
  overlay.ovn._plan:
    step: features.lxd.feature.allow_restart
    arguments: "{{ __lxd_arguments | combine({'state': ovn_state | default('present')}) }}"
  when: __common_play is not defined

# Includes with different loop items run one after another. With throttle, the next member would restart even after a failure.
- name: Configure one LXD or Incus host at a time
  ansible.builtin.include_tasks: connect.yml
  loop: ["{{ inventory_hostname }}"]
  loop_control:
    loop_var: __lxd_host
