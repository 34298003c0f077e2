# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
release_summary: >-
  Instances can have their own addresses on the physical LAN, with ACLs. The roles work better in your own playbooks, and ``status`` tests
  inbound connections and guides the recovery from a dead host. This release also repairs several setups that the update to 0.4.0 broke.
minor_changes:
  - >-
    The first run of ``site`` updates the format of the database rows, so ``ovn_plan_verify`` reports changes until then. Afterwards,
    release 0.4.0 changes the site only with ``ovn_allow_downgrade``.
