# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - status playbook - give each finding a stable ID, a severity and a remedy, and write them as JSON with ``ovn_status_json``. New checks
    cover daemons, configuration progress, versions, RBAC rejections, tunnel BFD and MTU, backups, disks and address ranges, so the playbook
    can fail on a deployment that passed before. ``ovn_status_ignore`` ignores selected checks.
  - metrics role - export Prometheus metrics through node_exporter if ``ovn_metrics`` is true. Alert rules are included.
  - backup_schedule role - back up the databases with a systemd timer if ``ovn_central_backup_schedule`` is set.
  - backup playbook - fetch a copy to the controller with ``ovn_central_backup_fetch_dir``.
