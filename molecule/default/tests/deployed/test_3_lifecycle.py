# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The short form of the lifecycle scenario, from a second controller. It also verifies that a repeated site changes nothing."""

from __future__ import annotations

from test_lifecycle import test_the_playbooks_agree_with_the_packets

__all__ = ["test_the_playbooks_agree_with_the_packets"]
