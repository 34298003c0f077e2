# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - upgrade playbook - the maintenance guide shows how to drain a host's load balancer backends around its reboot.
trivial:
  - The copy of the NAT state includes offloaded TCP connections, and a copied connection can stay idle as long as any other.
