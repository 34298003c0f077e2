# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The external_ids keys that this collection writes, grouped by the rows that carry them."""

from __future__ import annotations

MARK_PREFIX = "overlay_"
# Replacing a map spares these.
OUR_KEYS = (MARK_PREFIX,)

# On any row.

# Whose it is: the option owner.
OWNER_MARK = "overlay_owner"
# The owner of the Connection rows that the central role creates.
CENTRAL_OWNER = "overlay.ovn.central"
# What a user calls a row that is found by what it holds: the option id.
ID_MARK = "overlay_id"
# The name of a row in a table that has no column for one, as the key of a declaration says it.
NAME_MARK = "external_ids:overlay_name"

# On the rows of a document of networks: of which entry each is.

NETWORK_MARK = "overlay_network"
# Also on the port of a host that was made for the NIC. The name of the logical port.
NIC_MARK = "overlay_nic"
ACL_MARK = "overlay_acl"
ADDRESS_SET_MARK = "overlay_address_set"
FORWARD_MARK = "overlay_forward"
LOAD_BALANCER_MARK = "overlay_load_balancer"
PEER_MARK = "overlay_peer"
# Also on bridges and ports of a host that were made for the uplink.
UPLINK_MARK = "overlay_uplink"
# One of these is on each such row.
ENTRY_MARKS = frozenset((NETWORK_MARK, NIC_MARK, ACL_MARK, ADDRESS_SET_MARK, FORWARD_MARK, LOAD_BALANCER_MARK, PEER_MARK, UPLINK_MARK))
# On the port of a NIC without static addresses: the addresses that were allocated to it.
ADDRESSES_MARK = "overlay_addresses"
# In which network a row of a NIC, or of an ACL, is.
NIC_NETWORK_MARK = "overlay_nic_network"
ACL_NETWORK_MARK = "overlay_acl_network"
# The uplink, or the network, that a listen address is taken on, and the address.
LISTENER_MARK = "overlay_listener"

# On the home row of an entry.

# Its list in the document, and its options as JSON.
KIND_MARK = "overlay_kind"
CONFIG_MARK = "overlay_config"
# Before each entry that it speaks of.
USES_MARK = "overlay_uses_"
# On resources of these types whose rows have the current format (tasks/format_updates.py).
FORMAT = ("overlay_format", "3")
FORMAT_KINDS = ("networks", "network_forwards", "network_load_balancers")
# Which source defines the resource, such as an inventory. Missing on resources that an earlier release created.
ORIGIN_MARK = "overlay_origin"
# On an ACL that has member groups in all networks that use it.
ACL_LAYOUT = ("overlay_acl_layout", "2")

# On NB_Global.

# All home rows bear USES_MARK. Rows of an older release do not, until they are written again; the value changes with what they must bear.
MARKED = ("overlay_memory", "2")
# Before the name of a chassis that was evacuated: what it left.
EVACUATED_MARK = "overlay_evacuated_"

# In a host's Open_vSwitch database.

# Where the chassis may still be that this host was, while it could not be removed there.
LEFT_MARK = "overlay_left"
# Before the name of a link: what it was like before it became an uplink.
BEFORE_MARK = "overlay_before:"
# The first release stored the same settings on the interface's port.
PORT_BEFORE_MARK = "overlay_before"
# The uplinks that were mapped to bridges of others, as mappings are written.
MAPPED_MARK = "overlay_uplinks"
# On the port of an interface that is closed: the type that it shall have again.
TYPE_MARK = "overlay_type"
