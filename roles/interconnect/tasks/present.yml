# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Validate the interconnection settings unless the site playbook already did
  ansible.builtin.include_tasks: validate.yml
  when: __common_play is not defined

- name: Install the ovn-ic package
  overlay.ovn._packages:
    names: [ovn-ic]
    start: false
  # RPM distributions ship ovn-ic in the central package.
  when: __common_host.distribution.package_manager == 'apt'

- name: Configure the interconnection databases and ovn-ic
  ansible.builtin.import_tasks: services.yml

- name: Register the site and configure its peerings with other sites  # noqa: args[module]
  overlay.ovn.interconnect:
    wait_timeout: "{{ ovn_wait_timeout | default(omit) }}"
  module_defaults:
    overlay.ovn.interconnect: "{{ lookup('overlay.ovn._settings', 'features.interconnect.feature:Interconnect.planned_site') }}"
  when: not lookup('overlay.ovn._settings', 'features.interconnect.feature:Interconnect.pending')
  register: __interconnect_applied
  run_once: true
  delegate_to: "{{ __common_db.central_host }}"
  environment: "{{ __interconnect_settings.credentials }}"

- name: Report that check mode cannot preview the peerings with other sites
  ansible.builtin.debug:
    msg: The interconnection services need changes first, so check mode validated the peerings but cannot show their database rows.
  when: __interconnect_applied is skipped
  run_once: true

- name: Disable interconnection on former gateways
  ansible.builtin.import_tasks: former_gateways.yml
