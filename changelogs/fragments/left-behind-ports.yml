# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - cluster_info - the result says where rows of the database have each server listen.
  - chassis_membership_info - the result says which chassis are those of other zones.
  - listeners_lost, chassis_left - new filters say where a database listens no longer, and which chassis a run does not tell.
