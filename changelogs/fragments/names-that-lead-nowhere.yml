# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - all northbound modules - a match that OVN cannot read is refused with the place and the rule, for ACLs, routing policies, QoS,
    translations, rules of mirrors and ``gateway_mtu_bypass``. A field that is not known is a warning with the nearest one.
  - all northbound modules - names of ports, groups, sets and meters in texts, maps and matches that lead nowhere are a warning, or an
    error with ``strict``, and a row is not removed while another one names it.
