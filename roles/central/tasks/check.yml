# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Require a listen address for the databases
  ansible.builtin.assert:
    that: __central_address | length > 0
    fail_msg: >-
      The address of {{ inventory_hostname }} is not known: ansible_host is not an IP address and the host has no default IPv4 address.
      Set ovn_central_address for it. Nothing was changed on this host.
    quiet: true

- name: Validate ovn_central_options
  ansible.builtin.assert:
    that: __central_faults | length == 0
    fail_msg: "ovn_central_options: {{ __central_faults | join('; ') }}. Nothing was changed on this host."
    quiet: true
