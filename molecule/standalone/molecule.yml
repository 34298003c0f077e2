# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The README's quick start on a bare host with one interface.
# The tests also cover managed bridges and the underlay firewall, with Debian's ansible-core.
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_SCENARIO_DIRECTORY}/inventory/
  playbooks:
    create: ../lab/create.yml
    destroy: ../lab/destroy.yml
scenario:
  test_sequence: [create, prepare, verify, destroy]
shared_state: false
