# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Validate the BGP settings
  ansible.builtin.import_tasks: validate.yml
  when: __common_play is not defined

- name: Read the prefixes to announce by BGP
  ansible.builtin.import_tasks: read.yml

- name: Install the FRR routing suite
  overlay.ovn._packages:
    names: "{{ ovn_bgp_packages }}"
    start: false

# The package enables frr.service, which would start zebra at the next boot. The package facts are from before the installation.
- name: Disable the packaged FRR service if this role installed it
  overlay.ovn._builtin:
    module: systemd_service
    args:
      name: frr.service
      enabled: false
    change: disable frr.service
  when: __bgp_installs_frr and not ansible_check_mode

- name: Report that the packaged FRR service would be disabled
  overlay.ovn._plan:
    step: plan.summary.predict
    change: disable frr.service
  when: __bgp_installs_frr and ansible_check_mode

- name: Configure the BGP peers and announce the prefixes
  overlay.ovn.bgp_speaker:
    asn: "{{ __bgp_settings.asn }}"
    router_id: "{{ __bgp_settings.router_id }}"
    source_addresses: "{{ __bgp_settings.source_addresses }}"
    peers: "{{ __bgp_settings.peers }}"
    bridges: "{{ __bgp_settings.bridges }}"
    routes: "{{ __bgp_settings.routes }}"
