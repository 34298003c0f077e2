# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The hosts of molecule/inventory, with a site that is changed again and again: tests/operations.yml says how.
# An instance pings 20 times per second, and an interruption above the limit in guide_downtime.rst fails. "None" allows one second. The
# short form combines some operations, and make test-long runs each separately.
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_SCENARIO_DIRECTORY}/../inventory/
        - --inventory=${MOLECULE_SCENARIO_DIRECTORY}/inventory/
scenario:
  # Verify runs site.yml again, after each operation.
  test_sequence: [prepare, converge, verify, cleanup]
