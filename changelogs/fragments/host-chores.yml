# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - cluster_member - the new option ``update_election_timer`` changes the timer of a running cluster.
bugfixes:
  - central role - ``ovn_central_election_timer`` also applies to an existing cluster.
breaking_changes:
  - central role - if you set ``ovn_central_election_timer`` and later changed the timer with ``ovs-appctl``, update or remove the variable.
    The role now applies it to both databases. Without the variable, a cluster keeps its timer.
