# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
bugfixes:
  - >-
    database_backup, backup_timer - a backup now reads the database files instead of asking the servers. On a site with about 150 networks
    or more, the daily backup stalled the southbound leader long enough to cause an election.
  - >-
    backup_timer - if memory runs out, the kernel now kills the backup instead of a database server or ovn-northd. The sizing rule for
    central hosts now includes the backup, with 0.35 MB instead of 0.2 MB per NIC.
