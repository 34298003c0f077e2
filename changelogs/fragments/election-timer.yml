# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
bugfixes:
  - cluster_member - C(election_timer), and so C(ovn_central_election_timer), had no effect, and each cluster had one second. A cluster
    that is there keeps that until it is raised with C(ovs-appctl cluster/change-election-timer).
  - A run of C(site) with C(--limit) for a central host that has lost its disk was refused half-way, for the firewalls of the others.
