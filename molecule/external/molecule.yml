# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# External interfaces, tunnels, NIC overrides and the ACL log.
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_SCENARIO_DIRECTORY}/../inventory/
        - --inventory=${MOLECULE_SCENARIO_DIRECTORY}/inventory/
