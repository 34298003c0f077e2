# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Debian's Incus and LXD use the collection's OVN. The collection then imports their networks and takes them over.
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_SCENARIO_DIRECTORY}/inventory/
scenario:
  # The tests check idempotency and run the teardown playbook.
  test_sequence: [prepare, converge, verify, cleanup]
