# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
argument_specs:
  main:
    short_description: Hold the OVN and Open vSwitch packages
    version_added: 0.4.0
    description:
      - Holds the installed OVN and Open vSwitch packages, so that only the upgrade playbook updates them. This requires apt.
      - A package that was already on hold is never released.
    author:
      - overlay.ovn contributors
    examples: |
      - name: Hold the OVN and Open vSwitch packages
        hosts: ovn_central:ovn_chassis
        vars:
          ovn_package_holds: true
        roles:
          - overlay.ovn.package_holds
    options:
      ovn_package_holds:
        description:
          - Whether the C(site) playbook holds the packages. V(false) releases the holds that the role set.
        type: bool
        default: false
      ovn_state:
        description:
          - With V(absent), the role releases the holds that it set.
        type: str
        choices: [present, absent]
        default: present
