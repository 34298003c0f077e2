# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
bugfixes:
  - network, dhcp_options, logical_switch_port - a backslash in a DHCP string, as in a Windows boot path, no longer stops DHCP or corrupts
    the value. Doubled backslashes are still sent as one.
  - network, dhcp_options - an address in ``tftp_server`` is sent as text instead of four binary bytes.
  - acl - reject a ``name`` or ``meter`` whose backslash or double quote would make OVN ignore a logged ACL.
  - network_acl - ``@internal`` works if the name of an external interface, its chassis or a tunnel contains a backslash or double quote.
