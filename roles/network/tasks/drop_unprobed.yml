# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# With RBAC, only central hosts may change a health status. The rest of the run does not need them.
- name: Take the load balancer backends of unbound ports out of service
  overlay.ovn._drop_backends:
    chassis: []
    nb_connection: "{{ __common_db.northbound }}"
    sb_connection: "{{ __common_db.central.admin.southbound if __common_db.rbac else __common_db.southbound }}"
  run_once: true
  ignore_errors: true  # noqa: ignore-errors
  ignore_unreachable: true
  delegate_to: "{{ (__common_db.rbac and __common_db.central_host) or __common_db.host }}"
  environment: "{{ __common_db.admin_credentials if __common_db.rbac else __common_db.credentials }}"
