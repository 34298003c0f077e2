# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The hosts of molecule/inventory. The host "outside" is a BGP router without static routes.
# The tests cover announcements to FRR, and network edits with --limit.
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_SCENARIO_DIRECTORY}/../inventory/
        - --inventory=${MOLECULE_SCENARIO_DIRECTORY}/inventory/
scenario:
  # The tests check idempotency and teardown.
  test_sequence: [prepare, converge, verify]
