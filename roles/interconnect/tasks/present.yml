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

- name: Register the site and configure its peerings with other sites
  overlay.ovn.interconnect:
    site: "{{ __interconnect_settings.site_name }}"
    peers: "{{ ovn_interconnect_peers | default([], true) }}"
    gateways: "{{ lookup('overlay.ovn._settings', 'features.interconnect.feature:Interconnect.gateway_chassis') }}"
    origin: "{{ __common_run.origin }}"
    prune: "{{ __interconnect_settings.prune }}"
    force: "{{ ovn_interconnect_force }}"
    nb_connection: "{{ __common_db.central.admin.northbound }}"
    sb_connection: "{{ __common_db.central.admin.southbound }}"
    ic_nb_connection: "{{ __interconnect_plan.endpoints[0] }}"
    ic_sb_connection: "{{ __interconnect_plan.endpoints[1] }}"
    ic_ca_cert: "{{ __interconnect_settings.folder }}/ca.pem"
    wait_timeout: "{{ ovn_wait_timeout | default(omit) }}"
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
