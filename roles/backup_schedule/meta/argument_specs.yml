# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
argument_specs:
  main:
    short_description: Schedule backups of the OVN databases on the central hosts
    description:
      - Installs or removes the systemd backup timer with M(overlay.ovn.backup_timer).
      - Each host adds a random delay of up to a minute, so the names of the backups differ between hosts. A missed backup runs at boot.
      - A failed run is repeated every five minutes. While the cluster has no leader, it neither creates nor deletes backups. If it fails
        after its backup, the repetitions reuse that backup until the next one is due, so they displace no older backups.
    author:
      - overlay.ovn contributors
    examples: |
      - name: Back up the databases every day
        hosts: ovn_central
        roles:
          - overlay.ovn.backup_schedule
    options:
      ovn_central_backup_schedule:
        description:
          - When each central host backs up the databases, as a systemd calendar expression such as V(hourly) or V(*-*-* 02:30). V(true)
            means V(daily). With V(false), the C(site) playbook removes the timer.
          - If the variable is unset, an installed timer keeps its schedule and directory. Otherwise, C(site) schedules daily backups on
            each central host whose services it manages.
        type: raw
      ovn_central_backup_dir:
        description:
          - Directory on each central host that holds the database backups.
        type: str
        default: /var/backups/ovn
      ovn_central_backup_keep:
        description:
          - Number of scheduled backups that each central host keeps. Manual backups are counted separately.
          - Fewer are kept if they would take more disk space than they leave free.
        type: int
        default: 14
      ovn_state:
        description:
          - Whether the backup timer is installed or removed.
        type: str
        choices: [present, absent]
        default: present
