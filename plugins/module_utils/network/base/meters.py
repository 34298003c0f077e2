# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The bandwidth of QoS rows that drop packets which OVN accepts before any ACL."""

# Open vSwitch refills a meter for at most burst / rate whole milliseconds, which is zero here, so it passes 125 bytes in its lifetime.
NEVER_REFILLED = {"rate": 1_000_000, "burst": 1}
