# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The values of QoS rows that drop packets which OVN accepts before any ACL."""

# Open vSwitch refills a meter for at most burst / rate whole milliseconds, which is zero here, so it passes 125 bytes in its lifetime.
NEVER_REFILLED = {"rate": 1_000_000, "burst": 1}
# With OVN 24.03 or later, a switch sets this mark on its own DNS answers, and the router drops those that would leave by the uplink.
PACKET_MARK = 0x3500
