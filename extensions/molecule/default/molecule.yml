# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/inventory.yml
        - --extra-vars=ansible_connection=overlay.ovn.lab  # keeps all tasks away from the real hosts
scenario:
  test_sequence: [destroy, create, converge, idempotence, verify, destroy]
prerun: false
