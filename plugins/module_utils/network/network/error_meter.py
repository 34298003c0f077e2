# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Drop the ICMP errors that can contain memory of ovn-controller (CVE-2026-5265).

The leak needs a packet with a wrong length field. Open vSwitch reads no addresses from such a packet, so OVN sends the error to the
unspecified address. The answers of from-lport reject rules skip all ACLs, but not a meter.
"""

from __future__ import annotations

from ...model import northbound as nb
from ...model.edits import Merge
from ...model.meters import NEVER_REFILLED
from ...model.rows import Ref, Row, row
from ..acl.selectors import TO_PORT
from ..nic.port_security import PRIORITY

# The match names no port, so that all switches share one logical flow, and one meter on each chassis.
UNADDRESSED_ERRORS = "(icmp4 && ip4.dst == 0.0.0.0) || (icmp6.type == {1, 2, 3} && ip6.dst == ::)"


def error_meter(switch: Ref, marks: Merge) -> Row:
    """Return the QoS row of a switch."""
    return row(nb.QOS, (TO_PORT, PRIORITY, UNADDRESSED_ERRORS), {"bandwidth": NEVER_REFILLED, "external_ids": marks}, parent=switch)
