# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/inventory.yml
        - --extra-vars=ansible_connection=overlay.ovn.lab  # keeps all tasks away from the real hosts
        - --extra-vars=ovn_wrapper_role=company_ovn
        - --vault-password-file=${MOLECULE_PROJECT_DIRECTORY}/password
  env:
    ANSIBLE_ROLES_PATH: ${MOLECULE_PROJECT_DIRECTORY}/roles
scenario:
  test_sequence: [destroy, create, converge, idempotence, verify, destroy]
prerun: false
