# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Three central hosts with TLS, metrics and scheduled backups. Prometheus runs on the outside host.
# The tests cover health checks, alerts, the blackbox exporter and the backups.
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_SCENARIO_DIRECTORY}/../inventory/
        - --inventory=${MOLECULE_SCENARIO_DIRECTORY}/inventory/
scenario:
  # The tests cover idempotency and teardown.
  test_sequence: [prepare, converge, verify]
