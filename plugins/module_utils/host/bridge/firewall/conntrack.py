# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Delete the host's connection tracking entries that keep a UDP stream on an outdated translation."""

from __future__ import annotations

import errno
import socket
from collections.abc import Mapping
from dataclasses import dataclass
from ipaddress import ip_address
from typing import Any

from ....network.base.addresses import Address
from ...links.library import NLM_F_ACK, NLM_F_REQUEST, pyroute2
from ...links.links import HostError, Links

# From linux/netfilter/nfnetlink_conntrack.h.
IPCTNL_MSG_CT_DELETE = 2


@dataclass(frozen=True)
class DeleteStaleUdp:
    """NAT rules see only the first packet of a stream. C(receivers) has the correct destination for each port of C(address)."""

    address: Address
    receivers: Mapping[int, Address | None]

    def command(self) -> str:
        return f"conntrack -D -p udp --orig-dst {self.address}"

    def perform(self, _links: Links) -> None:
        library = pyroute2()
        try:
            with library.NFCTSocket(nfgen_family=socket.AF_INET if self.address.version == 4 else socket.AF_INET6) as table:
                for entry in [each for each in table.dump() if self._is_stale(each)]:
                    _delete(table, entry)
        except (OSError, library.NetlinkError) as exc:
            raise HostError(
                f"Cannot delete the tracked UDP connections to {self.address}: {exc}. Load the kernel module nf_conntrack_netlink."
            ) from exc

    def _is_stale(self, entry: Any) -> bool:
        protocol, field = entry.get_nested("CTA_TUPLE_ORIG", "CTA_TUPLE_PROTO"), f"CTA_IP_V{self.address.version}"
        port = protocol.get_attr("CTA_PROTO_DST_PORT")
        # Open vSwitch keeps its connections in other zones.
        if protocol.get_attr("CTA_PROTO_NUM") != socket.IPPROTO_UDP or port not in self.receivers or entry.get_attr("CTA_ZONE"):
            return False
        return (
            ip_address(entry.get_nested("CTA_TUPLE_ORIG", "CTA_TUPLE_IP", f"{field}_DST")) == self.address
            and ip_address(entry.get_nested("CTA_TUPLE_REPLY", "CTA_TUPLE_IP", f"{field}_SRC")) != self.receivers[port]
        )


def _delete(table: Any, entry: Any) -> None:
    """Delete one entry, unless it has just expired."""
    original, request = entry.get_attr("CTA_TUPLE_ORIG"), type(entry)()
    parts = [
        (name, {"attrs": [(each[0], each[1]) for each in original.get_attr(name)["attrs"]]}) for name in ("CTA_TUPLE_IP", "CTA_TUPLE_PROTO")
    ]
    request["attrs"] = [("CTA_TUPLE_ORIG", {"attrs": parts})]
    try:
        list(table.request(request, IPCTNL_MSG_CT_DELETE, msg_flags=NLM_F_REQUEST | NLM_F_ACK))
    except pyroute2().NetlinkError as exc:
        if exc.code != errno.ENOENT:
            raise
