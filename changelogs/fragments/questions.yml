# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - reachability - verdicts take bindings, gateways, bridge mappings and transport zones into account, and say what to do. Port groups can
    be named. The new option C(details) tells the entries, ports and flows of a connection.
  - networks - the new option C(graph) draws what a change adds, changes and destroys (C(ovn_plan_graph) with C(site --check)), and a
    rehearsal tells each verdict that turns.
  - networks, topology - the new option C(return_previous) returns the way back.
  - topology_graph - shows forwards and load balancers, and the way of each of the new option C(expectations).
  - chassis_info - returns the counters of links and tunnels, and the MTU of links.
  - The playbook C(explain) asks the hosts on the way, too, and tells the last changes. C(drift) tells of wrong MAC bindings.
  - The event source finds dead chassis by the new option C(heartbeat). There are the new rulebooks C(drift), C(evacuate) and C(notify).
  - The modules of one row or one entry take C(return_previous). C(restore_since) of networks, and C(ovn_undo_since), bring an earlier state
    back. The playbook C(undo) shows the differences, and does it with C(ovn_undo_confirm).
  - The playbook C(drift) compares the uplinks of gateways, and topology_graph draws the hosts alone with C(view).
