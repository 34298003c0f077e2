# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The playbooks of guide_roles.rst. The scenario creates its own, smaller lab.
# The short form has two hosts. The long form adds a RAFT cluster.
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_SCENARIO_DIRECTORY}/inventory/
  playbooks:
    create: create.yml
    destroy: ../lab/destroy.yml
scenario:
  test_sequence: [create, verify, destroy]
shared_state: false
