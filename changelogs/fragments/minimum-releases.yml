# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
bugfixes:
  - udp_flush - with Open vSwitch before 3.1, as on Ubuntu 22.04, a changed UDP forward or floating IP deleted all tracked connections of
    every chassis. The module now deletes nothing there, and warns.
  - reachability - on OVN 22.03, large expectations and those from a backend to its own listen address no longer fail with a database error.
  - reachability - a working load balancer with several backends no longer fails its expectation in a network with ``ipv4_l3only`` or
    ``ipv6_l3only`` and port security.
