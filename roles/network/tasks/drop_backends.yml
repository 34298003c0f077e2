# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# With RBAC, only central hosts may change the health checks of a chassis. An evacuation must also work without access to them.
- name: Take the load balancer backends of dead hosts out of service
  overlay.ovn._drop_backends:
    chassis: "{{ __network_dead_chassis }}"
    nb_connection: "{{ __common_db.northbound }}"
    sb_connection: "{{ __common_db.central.admin.southbound if __common_db.rbac else __common_db.southbound }}"
  vars:
    __network_dead_chassis: "{{ lookup('overlay.ovn._settings', 'plan.dead_hosts:DeadHosts.chassis') }}"
  when: __network_dead_chassis | length > 0
  ignore_errors: true  # noqa: ignore-errors
  delegate_to: "{{ __common_db.central_host if __common_db.rbac else __common_db.host }}"
  environment: "{{ __common_db.admin_credentials if __common_db.rbac else __common_db.credentials }}"
