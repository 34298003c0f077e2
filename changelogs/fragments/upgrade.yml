# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - upgrade playbook - upgrade OVN and Open vSwitch on a running site with the rolling or fail-safe procedure, or roll an upgrade back.
bugfixes:
  - database_restore - fail instead of restoring an empty database if the backup violates a constraint of the installed schema.
