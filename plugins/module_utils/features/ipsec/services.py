# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Configure strongSwan, ovs-monitor-ipsec and the service that blocks unencrypted Geneve packets."""

from __future__ import annotations

from pathlib import Path

from ...services import installer
from ...system import xfrm
from ...system.commands import command_output
from ...system.files import remove_empty_directories
from ...system.host_changes import Host
from ...system.units import UNITS, unit_state
from . import strongswan
from .unit import IPSEC_MONITOR

IKE, MONITOR, BLOCK = "strongswan-starter.service", IPSEC_MONITOR.unit, "overlay-ovn-ipsec-required.service"
HEADER = "# Written by the role overlay.ovn.ipsec.\n"
FILES = {
    Path("/etc/strongswan.d/overlay-ovn.conf"): """\
charon {
  install_routes = no
  # Reauthenticate without an interruption (the default since strongSwan 6.0).
  make_before_break = yes
  # Retry quickly, because tunnel traffic is dropped during the key exchange.
  retransmit_timeout = 1
  retransmit_limit = 4
  retransmit_tries = 15
  plugins {
    kernel-netlink {
      set_proto_port_transport_sa = yes
      # By default, a key exchange that a peer rejected is not repeated for minutes.
      xfrm_acq_expires = 1
    }
  }
}
""",
    Path("/etc/overlay-ovn/ipsec-connect"): r"""
# After a crash, peers keep using the security associations that this host lost, until this host contacts them.
for attempt in $(seq 20); do
    grep -q '^conn .*-out-' /etc/ipsec.conf || exit 0
    ipsec status | grep -q ROUTED && break
    sleep 0.5
done
sleep 1
for peer in $(sed -n 's/^ *right=//p' /etc/ipsec.conf | sort -u); do
    echo > "/dev/udp/$peer/6081"
done
""",
    UNITS / f"{IKE}.d/overlay-ovn.conf": """\
[Unit]
Wants=network-online.target
After=network-online.target

[Service]
ExecStartPost=-/bin/bash /etc/overlay-ovn/ipsec-connect
Restart=always
""",
    UNITS / f"{MONITOR}.d/overlay-ovn.conf": f"""\
# strongSwan runs in its own service, so encrypted traffic continues while this service is stopped.
[Unit]
Wants={IKE}
After={IKE}

[Service]
ExecStart=
ExecStart=/usr/share/openvswitch/scripts/ovs-ctl --ike-daemon=strongswan --no-restart-ike-daemon start-ovs-ipsec
ExecStop=
Restart=always

[Install]
WantedBy=openvswitch-switch.service
""",
}
BLOCK_UNIT = (
    HEADER
    + """\
# Stopping this service keeps the policies, so that no clear text is sent during shutdown.
[Unit]
Description=Block unencrypted Geneve packets
DefaultDependencies=no
After=local-fs.target
Before=ovs-vswitchd.service network-pre.target

[Install]
WantedBy=multi-user.target ovs-vswitchd.service

[Service]
Type=oneshot
RemainAfterExit=yes
"""
    + "".join(f"ExecStart=ip xfrm policy update {each} action block priority {xfrm.BLOCK_PRIORITY}\n" for each in xfrm.BLOCK_SELECTORS)
)


def is_active(unit: str) -> bool:
    """Return whether a systemd unit is running."""
    return unit_state(unit).active


def start_daemons(host: Host) -> None:
    """Configure, enable and start strongSwan and ovs-monitor-ipsec."""
    if not any(path.exists() for path in FILES):
        strongswan.save_configuration(host)
    installer.install(host, [IKE, MONITOR], {path: HEADER + text for path, text in FILES.items()})


def wait_for_monitor() -> None:
    """Wait until ovs-monitor-ipsec is idle. It closes all connections after each change, and answers only when it has finished."""
    command_output("ovs-appctl", "--target=ovs-monitor-ipsec", "version")


def remove_daemons(host: Host) -> None:
    """Stop the daemons and restore their previous configuration, if this collection configured them."""
    if any(path.exists() for path in FILES) and host.announce(f"Stop {MONITOR} and {IKE}, and restore their previous configuration."):
        host.systemd.disable(MONITOR, IKE, stop=True)
        strongswan.restore_configuration()
        for path in FILES:
            path.unlink(missing_ok=True)
        remove_empty_directories(UNITS / f"{IKE}.d", UNITS / f"{MONITOR}.d")
        host.systemd.daemon_reload()


def block_clear_text(host: Host) -> None:
    """Drop unencrypted Geneve packets, now and after a reboot."""
    installer.install(host, [BLOCK], {UNITS / BLOCK: BLOCK_UNIT}, xfrm.block_policies() != len(xfrm.BLOCK_SELECTORS))


def allow_clear_text(host: Host) -> None:
    """Delete the policies and the service that block_clear_text() installed."""
    if (UNITS / BLOCK).exists() and host.announce("Allow unencrypted Geneve packets."):
        host.run("ip", "xfrm", "policy", "deleteall", "action", "block", "priority", str(xfrm.BLOCK_PRIORITY))
        host.systemd.remove(UNITS / BLOCK)
