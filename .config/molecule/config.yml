# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# What all scenarios share. The scenario "default" makes and removes the hosts.
ansible:
  executor:
    backend: ansible-playbook
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_SCENARIO_DIRECTORY}/../inventory/
  cfg:
    defaults:
      gathering: explicit
      inject_facts_as_vars: false
      internal_poll_interval: 0.01
      callback_result_format: yaml
      host_key_checking: false
  env:
    ANSIBLE_COLLECTIONS_PATH: ${ANSIBLE_COLLECTIONS_PATH}
    ANSIBLE_CONNECTION_PLUGINS: ${ANSIBLE_CONNECTION_PLUGINS}
dependency:
  name: galaxy
  enabled: false
scenario:
  test_sequence: [prepare, converge, idempotence, verify, cleanup]
shared_state: true
prerun: false
