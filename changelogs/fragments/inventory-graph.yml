# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - graph.yml - with C(ovn_graph_source=inventory) it draws the inventory, and asks no host.
  - chassis_membership, ha_chassis_group, nb_connection - they take C(return_previous), as the other northbound modules do.
