# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The service of ovs-monitor-ipsec."""

from __future__ import annotations

from pathlib import Path

from ...system.service import Service

IPSEC_MONITOR = Service(
    "openvswitch-ipsec.service",
    Path("/var/run/openvswitch/ovs-monitor-ipsec.pid"),
    script=Path("/usr/share/openvswitch/scripts/ovs-monitor-ipsec"),
)
