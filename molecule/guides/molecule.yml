# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The guides, command by command, from a controller that has nothing but ansible-core and the collection's tarball.
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_SCENARIO_DIRECTORY}/../inventory/
scenario:
  test_sequence: [prepare, verify]
