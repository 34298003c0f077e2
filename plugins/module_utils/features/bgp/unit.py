# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The service of the BGP daemon."""

from __future__ import annotations

from pathlib import Path

from ...system.service import Service

SPEAKER = Service("overlay-ovn-bgp.service", Path("/run/frr/overlay-ovn/bgpd.pid"))
