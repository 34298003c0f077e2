# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The hosts of molecule/inventory, all three of them gateways.
# The tests cover gateway maintenance and decommissioning.
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_SCENARIO_DIRECTORY}/../inventory/
        - --inventory=${MOLECULE_SCENARIO_DIRECTORY}/inventory/
scenario:
  # Verify runs site.yml again, in states that are worth more.
  test_sequence: [prepare, converge, verify, cleanup]
