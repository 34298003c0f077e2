# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Disconnect this OVN site from all other sites
  ansible.builtin.include_tasks: leave.yml
  when: inventory_hostname in __common_hosts.central
  vars:
    interconnect_action: leave

- name: Stop ovn-ic on a host that is no longer a central host
  overlay.ovn.interconnect_daemon:
    state: absent
  when: inventory_hostname not in __common_hosts.central

- name: Delete the CA certificates that ovn-ic trusted
  overlay.ovn._builtin:
    module: file
    args:
      path: "{{ __interconnect_settings.folder }}/ca.pem"
      state: absent
