# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The services of features whose restart interrupts traffic. needrestart leaves them alone, and upgrades restart them on an evacuated chassis."""

from __future__ import annotations

from .bgp.unit import SPEAKER
from .ipsec.unit import IPSEC_MONITOR

CHASSIS_SERVICES = {service.unit: service for service in (IPSEC_MONITOR, SPEAKER)}
