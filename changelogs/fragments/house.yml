# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - nics - ``max_deletes`` takes a share such as ``20%`` too, as it does in ``topology`` and ``networks``.
  - roles - the entry ``learn`` of ``uplink`` is called ``warm_neighbours``, and ``chosen`` of ``common`` is called ``select_hosts``.
  - networks, network_acl - a rule of an ACL that has none for ``@internal``, ``@external`` or a peer costs the same however many networks
    have that ACL.
  - site - a run that changes nothing has a third fewer tasks for each chassis.
