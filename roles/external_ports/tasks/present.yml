# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Assign and validate the external ports unless the site playbook already did
  ansible.builtin.include_tasks: assign.yml
  when: __common_play is not defined

- name: Attach the external interfaces and tunnels of the host
  overlay.ovn.external_ports:
    ovs_connection: "{{ ovn_ovs_connection | default(omit) }}"
    interfaces: "{{ __external_ports_here.interfaces }}"
    tunnels: "{{ __external_ports_here.tunnels }}"
  register: __external_ports_applied

- name: Warn about external interfaces and tunnels that belong to no host
  overlay.ovn._plan:
    step: features.external_ports.report_unattached
  run_once: true
