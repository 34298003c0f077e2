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
bugfixes:
  - reachability - a forward within a network was said to be reached from outside and by peers, and one whose backend is down by all.
    An instance that reaches itself by its own forward was said to be refused.
  - The playbook C(status) overlooked the certificates of C(ovn_clients) and of name servers.
