# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Check that each DNS zone transfer peer has an IP address or a TSIG key
  ansible.builtin.assert:
    that: __dns_zone_strangers | length == 0
    fail_msg: >-
      ovn_dns_zones: {{ __dns_zone_strangers | join(', ') }}: the peer has neither address nor key, so anyone could transfer the zone.
      Set address, key or both. Nothing was changed.
    quiet: true

- name: Validate the addresses and keys for the NSD configuration
  ansible.builtin.fail:
    msg: "{{ __dns_zone_errors }}"
  when: __dns_zone_errors | length > 0
  vars:
    __dns_zone_errors: >-
      {{ {'ovn_dns_zones': __dns_zone_zones, 'ovn_dns_addresses': __dns_zone_addresses} | overlay.ovn._template_errors }}

- name: Prepare the TLS certificates
  ansible.builtin.import_role:
    name: overlay.ovn.common
    tasks_from: prepare_tls

- name: Install the NSD name server
  ansible.builtin.include_role:
    name: overlay.ovn.common
    tasks_from: packages
  vars:
    common_packages: "{{ __dns_zone_packages }}"

- name: Look for existing DNS zones if ovn_dns_zones is not defined
  ansible.builtin.find:
    paths: "{{ __dns_zone_folder }}"
    patterns: "*.zone"
  register: __dns_zone_found
  when:
    - ovn_dns_zones | default(none) is none or 'ovn_dns_zones' in __common_empty_variables | default([])
    - not ovn_prune_allow_empty | default(false) | overlay.ovn._bool('ovn_prune_allow_empty')

- name: Warn that the existing DNS zones are kept
  ansible.builtin.debug:
    msg: "WARNING: ovn_dns_zones is not defined, so the existing DNS zones are kept but not updated. To delete them, set ovn_dns_zones: []."
  when: __dns_zone_found.files | default([]) | length > 0

- name: Configure and serve the DNS zones
  ansible.builtin.include_tasks: zones.yml
  when:
    - not (ansible_check_mode and __dns_zone_lacks)
    - __dns_zone_found.files | default([]) | length == 0
