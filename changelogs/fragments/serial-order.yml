# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - >-
    Tasks at once end as if one had run after the other, whatever they are: a transaction proves all that its plan was made of
    (docs/concurrency.md says why that is enough, and where it ends).
bugfixes:
  - networks and its like - a task no longer reverts what another one changed while it ran (a NIC beside its network, an ACL of a NIC beside
    its DNS domain, a subnet beside a new peer, an uplink beside a new network).
