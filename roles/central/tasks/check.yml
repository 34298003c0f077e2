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

- name: Validate the variables used in systemd units and firewall rules
  ansible.builtin.fail:
    msg: "{{ __central_template_errors }}"
  when: __central_template_errors | length > 0
  vars:
    __central_template_errors: >-
      {{ {'ovn_central_admitted': __central_extra_sources, 'ovn_service_user': ovn_service_user | default(''),
          'ovn_central_options_file': ovn_central_options_file | default(''),
          'ovn_central_options_variable': ovn_central_options_variable | default('')} | overlay.ovn._template_errors }}

- name: Validate the ovn-ctl options in the variable ovn_central_options
  ansible.builtin.assert:
    that: __central_faults | length == 0
    fail_msg: "ovn_central_options: {{ __central_faults | join('; ') }}. Nothing was changed on this host."
    quiet: true
