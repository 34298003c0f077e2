# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Connecting a two-member Incus cluster to OVN never damages the cluster.
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_SCENARIO_DIRECTORY}/inventory/
scenario:
  # The tests form the cluster and check idempotency.
  test_sequence: [prepare, converge, verify, cleanup]
