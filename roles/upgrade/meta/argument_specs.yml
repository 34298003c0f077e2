# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
argument_specs:
  main:
    short_description: Plan an upgrade of OVN and Open vSwitch
    description:
      - Inspects all central hosts and chassis, and plans the steps that the C(overlay.ovn.upgrade) playbook performs.
      - Give each variable the same value on all hosts.
      - The playbook fails before any change if a host is unreachable, a daemon is stopped, paused or disconnected, a RAFT member is
        missing, or a certificate has expired. Each file system for packages, databases or backups needs 10% or 256 MiB of free space.
      - It also fails if a daemon would be downgraded, if the hosts would get different OVN versions, or if apt cannot install the packages,
        would change another held package or would remove a manually installed non-library package.
      - A copy of each database must convert to the new schema, and the site must not use a feature that the new release lacks, such as STT
        tunnels. No network may move to a gateway without carrier.
      - Each registered chassis must be in the inventory or in O(ovn_upgrade_ignore_chassis). The groups and ports in
        C(ovn_evacuate_ha_chassis_groups) and C(ovn_evacuate_router_ports) must exist and have gateway chassis.
      - The file in C(ovn_upgrade_tasks) must be a YAML list of tasks. Their module names and arguments are checked only when they run.
    author:
      - overlay.ovn contributors (@overlay-ovn)
    examples: |
      # The role only plans an upgrade. Its playbook performs the steps.
      - name: Upgrade two chassis at a time
        ansible.builtin.import_playbook: overlay.ovn.upgrade
        vars:
          ovn_upgrade_batch_size: 2
    options:
      ovn_gateway_handover:
        description:
          - Whether to keep established connections alive while gateways move. See P(overlay.ovn.network#role).
        type: bool
        default: true
        version_added: 1.1.0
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
      ovn_upgrade_take_over:
        description:
          - The ID of a run that was interrupted during a host's maintenance, as the error shows it. It confirms that the run has ended.
          - It is needed only if that run used another controller or container, or if the controller has rebooted since.
        type: str
        default: ""
        version_added: 2.0.0
      ovn_upgrade_tasks:
        description:
          - The path of a task file to run on each host while its gateways are moved away, such as an operating system upgrade and a reboot.
          - A relative path starts in the current directory. The tasks run again on a host where they were interrupted.
        type: str
        default: ""
      ovn_upgrade_tasks_always:
        description:
          - Whether to run O(ovn_upgrade_tasks) on each host even if OVN and Open vSwitch need no upgrade.
        type: bool
        default: false
        version_added: 1.1.0
      ovn_upgrade_timeout:
        description:
          - The maximum time to wait for each restart, schema conversion, gateway failover and health check, in seconds.
        type: int
        default: 120
