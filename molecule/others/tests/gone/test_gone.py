# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""playbooks/teardown.yml removes what the collection manages, and keeps externally managed daemons."""

from __future__ import annotations

from conftest import C4, daemons, play
from lab import CHASSIS, host


def test_the_vendor_chassis_keeps_running() -> None:
    run = play("teardown.yml", "-e", "ovn_teardown_confirm=true", "-e", "ovn_teardown_central=true")
    assert run.rc == 0, run.text[-4000:]
    assert daemons("host4") == {"root ovn-controller"} and C4.run("ip link show eth0").rc != 0
    for name in CHASSIS:
        assert not daemons(name) and not host(name).run("find /etc/systemd/system -type f -path '*ovn*'").stdout
