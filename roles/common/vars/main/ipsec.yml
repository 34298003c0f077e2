# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Whether the inventory, the northbound database or the host's own configuration calls for an IPsec certificate on this host.
__common_uses_ipsec: >-
  {{ ovn_ipsec | default(false, true) | overlay.ovn._bool('ovn_ipsec') or __common_membership.ipsec.requested | default(false)
     or ansible_local.ovn_ipsec is defined }}
