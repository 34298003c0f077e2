# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""OVN's answer to a DNS query opens no way past a NIC's egress rules."""

from __future__ import annotations

import struct

import pytest

from ...support.frames import Segment
from ...support.probes import misdelivered, probe
from ...support.tenants import OUTSIDE_HOST, WAN, network, nic, uplinked
from ..acl.conftest import Site

HEADER, TYPE_A = struct.pack("!6H", 1, 0x100, 1, 0, 0, 0), struct.pack("!2H", 1, 1)
NAME = "a1h10.ovn"


class Query(Segment):
    def _around_checksum(self, number):
        query = HEADER + b"".join(bytes([len(label)]) + label.encode() for label in (*NAME.split("."), "")) + TYPE_A
        query += bytes(len(query) % 2)
        return struct.pack("!HHH", self.source_port, self.port, 8 + len(query)), query


@pytest.mark.each_release
def test_a_broadcast_query_does_not_open_port_53(northbound, fabric):
    nics = guest, neighbor = [nic("a1", 10, "closed"), nic("a1", 11)]
    site = Site(northbound)
    site.document(uplinks=[WAN], networks=[network("a1", **uplinked(nat=True))], network_acls=[{"name": "closed"}], network_nics=nics)
    assert any(NAME in row["records"] for row in site.rows("DNS"))
    fabric.attach(nics)
    for addresses in ({"destination": "198.18.9.5"}, {"source": guest["ipv6_address"], "destination": "fd42:18:9::5"}):
        blocked = probe(guest, OUTSIDE_HOST, False, port=53, **addresses)
        # misdelivered() gives the datagram the next source port.
        source_port = fabric.connect(blocked.sender, blocked.segment) + 1
        fabric.send(blocked.sender, Query(*blocked.segment._replace(source_port=source_port, destination_mac="ff:ff:ff:ff:ff:ff")))
        fabric.wait(lambda: False, 0.5)
        assert misdelivered(fabric, [blocked, probe(neighbor, OUTSIDE_HOST, True, port=53, destination="198.18.9.5")]) == []
