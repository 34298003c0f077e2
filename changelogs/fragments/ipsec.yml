# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - Add the ``ipsec`` role and the ``ipsec_host`` and ``ipsec_info`` modules. Set ``ovn_ipsec`` to encrypt all Geneve tunnels.
  - network, networks - add the ``encap_ipsec`` option, which leaves room for IPsec in the default MTU.
  - pki_certificate, pki_authority - add the ``key_type`` and ``requests[].unit`` options for IPsec certificates.
