# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Hosts that are not Debian's, or not ours. No other distribution can be installed here, so prepare.yml lays Debian's programs out as they do.
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_SCENARIO_DIRECTORY}/../inventory/
        - --inventory=${MOLECULE_SCENARIO_DIRECTORY}/inventory/
