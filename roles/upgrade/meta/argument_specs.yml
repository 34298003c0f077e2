# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
argument_specs:
  main:
    short_description: Plan an upgrade of OVN and Open vSwitch
    description:
      - Inspects all central hosts and chassis, and plans the steps that the C(overlay.ovn.upgrade) playbook performs.
      - Give each variable the same value on all hosts.
    author:
      - overlay.ovn contributors (@overlay-ovn)
    examples: |
      # The role only plans an upgrade. Its playbook performs the steps.
      - name: Upgrade two chassis at a time
        ansible.builtin.import_playbook: overlay.ovn.upgrade
        vars:
          ovn_upgrade_batch_size: 2
    options:
      ovn_upgrade_batch_size:
        description:
          - The number of hosts on which ovn-controller or Open vSwitch restarts at the same time. The first batch always has one host.
          - When Open vSwitch restarts, a batch contains at most one host that is a central host or a gateway.
        type: int
        default: 1
      ovn_upgrade_ignore_chassis:
        description:
          - The names of registered chassis that are not in the inventory and that you upgrade yourself.
        type: list
        elements: str
        default: []
      ovn_upgrade_procedure:
        description:
          - V(auto) uses OVN's rolling procedure if the two versions allow it. V(fail-safe) always uses version pinning.
        type: str
        choices: [auto, fail-safe]
        default: auto
      ovn_upgrade_rollback:
        description:
          - Whether to return to the packages and schemas from before the last upgrade. The package sources must still offer them.
        type: bool
        default: false
      ovn_upgrade_stop_after:
        description:
          - The phase after which the playbook stops. To complete the upgrade, run the playbook again without this variable.
        type: str
        choices: ["", install, controllers, databases, schemas, northd, settings]
        default: ""
      ovn_upgrade_tasks:
        description:
          - The path of a task file to run on each host while its gateways are moved away, such as an operating system upgrade and a reboot.
          - A relative path starts in the current directory. The tasks run again on a host where they were interrupted.
        type: str
        default: ""
      ovn_upgrade_timeout:
        description:
          - The maximum time to wait for each restart, schema conversion, gateway failover and health check, in seconds.
        type: int
        default: 120
