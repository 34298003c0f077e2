# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Report that tasks are skipped because OVN is not set up yet
  ansible.builtin.debug:
    msg: Open vSwitch is not installed on {{ inventory_hostname }} yet, so this run skips its uplinks.
  when: __common_host.missing

- name: Prepare the gateway host for managed bridges
  ansible.builtin.include_tasks: prepare_bridges.yml
  when:
    - ovn_state | default('present') == 'present'
    - __uplink_managed | length > 0

- name: Attach or detach the uplinks of the gateway host
  ansible.builtin.include_tasks: wire.yml
  when:
    # Who was one when this was done last may have its card in a bridge of OVN still.
    - __uplink_is_gateway or ovn_state | default('present') == 'absent'
    - not __common_host.missing
