# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Three gateways with uplink failover, on a RAFT cluster with TLS and RBAC.
# The tests cover pulled and flapping cables, dead services, a crashed RAFT leader, a booting gateway and a pool that loses a host.
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_SCENARIO_DIRECTORY}/../inventory/
        - --inventory=${MOLECULE_SCENARIO_DIRECTORY}/inventory/
scenario:
  # The tests cover idempotency and teardown.
  test_sequence: [prepare, converge, verify]
