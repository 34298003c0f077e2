# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Assign the external interfaces and tunnels to hosts
  ansible.builtin.set_fact:
    __external_ports_all: >-
      {{ __common_input_networks | overlay.ovn._external_ports(
           __common_remembered | default(__common_status) | default({}), __common_system_ids, __common_hosts.gateways | first) }}
  run_once: true
