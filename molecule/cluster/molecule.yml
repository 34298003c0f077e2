# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The hosts of molecule/inventory, and two more. Their databases are on one of them first, in plain TCP.
# The tests grow a RAFT cluster, replace its certificates and crash hosts during playbooks, with Debian's ansible-core. CLUSTER_TESTS
# selects years (aged certificates, another subnet), faults or losses instead.
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_SCENARIO_DIRECTORY}/../inventory/
        - --inventory=${MOLECULE_SCENARIO_DIRECTORY}/inventory/
scenario:
  # Verify runs site.yml again, in states that are worth more.
  test_sequence: [prepare, converge, verify]
