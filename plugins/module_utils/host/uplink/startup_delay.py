# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""End the startup delay of ovn-controller.

After a start, ovn-controller keeps obsolete patch ports until it has processed a fixed number of updates. A quiet host may never get that
many, so the uplink of a deleted network would appear to be in use indefinitely.
"""

from __future__ import annotations

from contextlib import suppress
from pathlib import Path

from ...ovsdb.endpoint import Endpoint
from ...system.commands import command_output


def end_startup_delay(ovs: Endpoint) -> None:
    """Ask the ovn-controller whose run directory lies beside that of Open vSwitch to delete obsolete ports. Failures are ignored."""
    if ovs.scheme == "unix":
        directory = Path(ovs.host).parent.parent / "ovn"
        with suppress(OSError, ValueError):
            pid = int((directory / "ovn-controller.pid").read_text(encoding="ascii"))
            command_output("ovs-appctl", f"--target={directory}/ovn-controller.{pid}.ctl", "debug/ignore-startup-delay")
