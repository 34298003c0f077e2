# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Defaults that several roles share. Every role depends on this one. Play keywords and hostvars cannot see role defaults, so the
# playbooks repeat some of these values.
ovn_lxd_group: ovn_lxd  # noqa: var-naming[no-role-prefix]

# The variables below stay undefined, because the roles or modules distinguish "not set" from a value. Effective defaults:
# ovn_state: present
# ovn_tls: true  # site rejects plain TCP unless this is false
# ovn_verify_host: true
# ovn_system_id: "{{ inventory_hostname }}"
# ovn_integration_bridge: br-int
# ovn_ovs_connection: [unix:/var/run/openvswitch/db.sock]
# ovn_wait_timeout: 60
# ovn_uplinks: []
# ovn_networks: []
# ovn_instances: []
# ovn_expectations: []
# ovn_simulate: auto
# ovn_undo_history: true  # false if ovn_northbound_host is set
# ovn_undo_dir: /var/lib/overlay-ovn/backups
# ovn_undo_keep: 50

# The variables below stay undefined, so that the defaults of a wrapper role apply. Effective defaults:
# ovn_central_group: ovn_central
# ovn_chassis_group: ovn_chassis
# ovn_gateways_group: ovn_gateways
# ovn_clients_group: ovn_clients
# ovn_dns_group: ovn_dns
# ovn_manage_packages: true
# ovn_manage_services: true
# ovn_bridge_datapath_type: ""
# ovn_central_backup_dir: /var/backups/ovn
# ovn_central_force: false
# ovn_deployment_force: false
# ovn_accept_format:
# ovn_allow_downgrade: false
# ovn_pki_folder: /etc/overlay-ovn/authorities
# ovn_wait: sb
# ovn_gateway_handover: true
