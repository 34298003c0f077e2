# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Validate the interconnection settings unless the site playbook already did
  ansible.builtin.include_tasks: validate.yml
  when: __common_optional_role is not defined

- name: Install the ovn-ic package
  ansible.builtin.include_role:
    name: overlay.ovn.common
    tasks_from: packages
  vars:
    common_packages: [ovn-ic]
    common_start: false
  # RPM distributions ship ovn-ic in the central package.
  when: __common_host.distribution.package_manager == 'apt'

- name: Configure the interconnection databases and ovn-ic
  ansible.builtin.import_tasks: services.yml

- name: Register the site and configure its peerings with other sites
  overlay.ovn.interconnect:
    site: "{{ __interconnect_site }}"
    peers: "{{ __interconnect_settings.peers }}"
    # A gateway whose host is missing from the inventory stays until it is decommissioned.
    gateways: >-
      {{ __common_interconnect_gateways | map('extract', __common_system_ids) | list
         + __common_membership.gateways | default([]) | rejectattr('network') | map(attribute='chassis') | flatten | map(attribute='name')
           | difference(__common_system_ids.values() | list) }}
    origin: "{{ ovn_origin | default('inventory', true) }}"
    prune: >-
      {{ ovn_prune | default(false, true) | overlay.ovn._bool('ovn_prune')
         and (ovn_interconnect_peers | default(none) is not none
              or ovn_prune_allow_empty | default(false) | overlay.ovn._bool('ovn_prune_allow_empty')) }}
    force: "{{ ovn_interconnect_force }}"
    nb_connection: "{{ __common_db.central.admin.northbound }}"
    sb_connection: "{{ __common_db.central.admin.southbound }}"
    ic_nb_connection: "{{ __interconnect_endpoints[0] }}"
    ic_sb_connection: "{{ __interconnect_endpoints[1] }}"
    ic_ca_cert: "{{ __interconnect_folder }}/ca.pem"
    wait_timeout: "{{ ovn_wait_timeout | default(omit) }}"
  when: not __interconnect_pending
  register: __interconnect_applied
  run_once: true
  delegate_to: "{{ __common_db.central_host }}"
  environment: "{{ __interconnect_credentials }}"

- name: Report that check mode cannot preview the peerings with other sites
  ansible.builtin.debug:
    msg: The interconnection services need changes first, so check mode validated the peerings but cannot show their database rows.
  when: __interconnect_applied is skipped
  run_once: true

- name: Disable interconnection on former gateways
  ansible.builtin.import_tasks: former_gateways.yml
