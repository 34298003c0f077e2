# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# What the modules of all simulated hosts return, in addition to the results in tests/support/callbacks/scale.py.
overlay.ovn.acl_log_info: {log_entries: []}
overlay.ovn.external_ports: {attached: {}}
overlay.ovn.interconnect: {enabled_gateways: []}
overlay.ovn.interconnect_database_info:
  databases:
    - {name: OVN_IC_Northbound, model: absent, has_rows: false, status: null, server_id: ""}
    - {name: OVN_IC_Southbound, model: absent, has_rows: false, status: null, server_id: ""}
  address: ""
  sites: {}
  members: {}
  outdated: false
  unmanaged: []
  gateways: {}
  transit_switches: {}
overlay.ovn.lxd_connection: {server: {product: Incus, fingerprint: f, name: a}, required_members: [a]}
overlay.ovn.package_facts:
  ansible_facts:
    ovn_installed_packages: [openvswitch-switch, ovn-host, ovn-central, python3-ovsdbapp, python3-pyroute2, logrotate, openssl]
