# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The values of QoS rows that drop packets which OVN accepts before any ACL."""

# Open vSwitch refills a meter for at most burst / rate whole milliseconds, which is zero here, so it passes 125 bytes in its lifetime.
NEVER_REFILLED = {"rate": 1_000_000, "burst": 1}
# Marks OVN's own DNS answers instead, where QoS rows can set a mark.
PACKET_MARK = 0x3500
