# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - The new playbook C(drift) says what differs between the inventory, the databases and the hosts, and whose it is. It fails where
    something differs, and writes nothing.
  - networks_info - the new option C(strangers) names rows that others have hung into the networks, and C(drift) says whose each row is.
  - The event source C(overlay.ovn.ovn) tells of certificates that end soon, and with C(nb_connection) of rows that somebody else changed.
