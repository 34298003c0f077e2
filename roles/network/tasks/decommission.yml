# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# To be run after the tasks of leave.yml.
# With TLS, who connects where chassis do may change what is his own only. Central hosts have a way without that rule.
- name: Remove the chassis from the southbound database
  overlay.ovn.chassis_removal:
    name: "{{ item }}"
    # Where nothing is written, it is still in its groups.
    force: "{{ __network_maintenance.dry_run }}"
    # Its own ovn-controller may have done it just now.
    missing_ok: "{{ item in __network_maintenance.known }}"
    nb_connection: "{{ __common_db.northbound }}"
    sb_connection: "{{ __common_db.central.admin.southbound if __common_db.rbac else __common_db.southbound }}"
  loop: >-
    {{ [] if __network_verified | default({}) is skipped
       else lookup('overlay.ovn._settings', 'plan.maintenance:Maintenance.chassis') }}
  check_mode: "{{ __network_maintenance.dry_run }}"
  diff: true
  register: __network_result
  delegate_to: "{{ __common_db.central_host if __common_db.rbac else __common_db.host }}"
  environment: "{{ __common_db.admin_credentials if __common_db.rbac else __common_db.credentials }}"

- name: Show the remaining decommissioning steps
  overlay.ovn._plan:
    step: plan.summary.show
    lines:
      - "Logical ports assigned to {{ item.item }} (down unless they have another host):
        {{ item.ports | join(', ') | default('none', true) }}"
      - "{{ 'Nothing was changed. To decommission the host, add -e ovn_decommission_confirm=true' if __network_maintenance.dry_run
        else 'Remove ' ~ item.item ~ ' from the inventory, or the next run of site.yml registers it as a chassis again.' }}"
  loop: "{{ __network_result.results }}"
  loop_control:
    label: "{{ item.item }}"
