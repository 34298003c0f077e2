# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The VLANs of a port of Open vSwitch, be it one interface or a bond (ovs-vswitchd.conf.db(5), Port)."""

from __future__ import annotations


class ModuleDocFragment:
    DOCUMENTATION = r"""
options:
  tag:
    description:
      - The VLAN ID of an access port.
    type: int
  trunks:
    description:
      - The VLAN IDs that a trunk port carries, or ranges such as V(128-138). If the list is empty, the port carries all VLANs.
      - An access port ignores this list. A port with O(tag) is an access port unless O(vlan_mode) selects another mode.
    type: list
    elements: raw
  vlan_mode:
    description:
      - The VLAN mode of the port. If no mode is set, Open vSwitch derives the mode from O(tag) and O(trunks).
    type: str
    choices:
      - access
      - dot1q-tunnel
      - native-tagged
      - native-untagged
      - trunk
"""
