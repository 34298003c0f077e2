# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Incus reads the southbound endpoints from Open vSwitch, so only the northbound endpoints are set.
__lxd_arguments: >-
  {{ {
    'socket': ovn_lxd_socket or none,
    'endpoints': __common_db.northbound,
    'integration_bridge': ovn_integration_bridge | default(none),
    'certificate_dir': __common_db.central_files if __common_db.tls else none,
    'restart': ovn_lxd_restart,
    'force': ovn_lxd_force,
    'skip_if_stopped': inventory_hostname in __common_evacuated_hosts | default([]),
  } | overlay.ovn._without_nulls }}

__lxd_import_dir: "{{ ['.' | realpath, ovn_lxd_import_dir | expanduser] | path_join }}"
