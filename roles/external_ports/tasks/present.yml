# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Read the OVN names of renamed networks
  ansible.builtin.include_role:
    name: overlay.ovn.common
    tasks_from: read_document
  when: __common_optional_role is not defined and __common_base_names | length > 0 and not __common_db.missing

- name: Validate the external interfaces and tunnels
  ansible.builtin.include_tasks: validate.yml
  when: __common_optional_role is not defined

- name: Attach the external interfaces and tunnels of the host
  overlay.ovn.external_ports:
    ovs_connection: "{{ ovn_ovs_connection | default(omit) }}"
    interfaces: "{{ __external_ports_here.interfaces }}"
    tunnels: "{{ __external_ports_here.tunnels }}"
  register: __external_ports_applied

- name: Warn about external interfaces and tunnels that belong to no host
  ansible.builtin.debug:
    msg: >-
      WARNING: no host of this inventory matches the chassis name or the local address of these external ports:
      {{ __external_ports_unattached | map('extract', __external_ports_all.ports) | unique | join(', ') }}. Correct the option chassis or
      local of each port, unless another inventory manages its host.
  when: __external_ports_unattached | length > 0
  run_once: true
