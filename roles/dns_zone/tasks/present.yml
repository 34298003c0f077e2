# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Validate the zone transfer peers, addresses and keys
  ansible.builtin.import_tasks: validate.yml

- name: Prepare the TLS certificates
  ansible.builtin.import_role:
    name: overlay.ovn.common
    tasks_from: prepare_tls

- name: Install the NSD name server
  overlay.ovn._packages:
    names: "{{ __dns_zone_settings.packages }}"

- name: Create the directory for DNS zone files
  overlay.ovn._builtin:
    module: file
    args: {path: "{{ __dns_zone_settings.folder }}", state: directory, mode: "0755"}

- name: List the existing DNS zone files
  ansible.builtin.find:
    paths: "{{ __dns_zone_settings.folder }}"
    patterns: "*.zone"
  register: __dns_zone_found

- name: Determine which DNS zones to write and delete
  overlay.ovn._plan:
    step: features.dns_zone.plan.plan
    existing: "{{ __dns_zone_found.files }}"
  register: __dns_zone_plan

- name: Configure and serve the DNS zones
  ansible.builtin.include_tasks: zones.yml
  when: __dns_zone_plan.apply
