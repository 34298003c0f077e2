# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Refuse to listen on an unknown address
  ansible.builtin.assert:
    that: __central_address | length > 0
    fail_msg: >-
      The address of {{ inventory_hostname }} is not known: ansible_host is not an IP address and the host has no default IPv4 address.
      Set ovn_central_address for it. Nothing was changed on this host.
    quiet: true

- name: Refuse options of ovn-ctl that would keep the databases from starting, or from being found
  ansible.builtin.assert:
    that: __central_faults | length == 0
    fail_msg: "ovn_central_options: {{ __central_faults | join('; ') }}. Nothing was changed on this host."
    quiet: true
