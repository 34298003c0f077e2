# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Control the collection's own instance of FRR's bgpd.

The instance has its own FRR path space and systemd unit. It listens on no TCP port and does not connect to zebra, so it affects neither
the host's routing table nor another FRR configuration.
"""

from __future__ import annotations

import json
import os
import shutil
import tempfile
import time
from collections.abc import Iterable
from pathlib import Path
from typing import Any

from ...errors import OvnError, Refused
from ...system import files
from ...system.commands import CommandError, run
from ...system.units import UNITS, Systemd
from . import apparmor
from .config import FAMILIES, Config, parse, redact
from .unit import SPEAKER

PATH_SPACE = "overlay-ovn"
SERVICE = SPEAKER.unit
DIRECTORY = Path("/etc/frr", PATH_SPACE)
CONFIG_FILE = DIRECTORY / "bgpd.conf"
SETTINGS_FILE = DIRECTORY / "speaker.json"
UNIT_FILE = UNITS / SERVICE
# Without zebra, recent FRR releases need this option to announce IPv6 prefixes to an IPv4 peer. Older releases do not have it.
MIXED_FAMILIES = "--v6-with-v4-nexthop"
# vtysh sends the same two markers. Without them, bgpd commits each line separately, and its start time grows quadratically.
CONFIG = """\
! Managed by overlay.ovn. Manual changes are overwritten.
frr defaults traditional
XFRR_start_configuration
{commands}XFRR_end_configuration
"""
UNIT = """\
# Managed by overlay.ovn. Manual changes are overwritten.
[Unit]
Description=BGP announcements for OVN networks
After=network.target

[Service]
ExecStartPre=/usr/bin/install -d -o frr -g frr /run/frr/{space}
# At the log level "warnings", FRR 10 reports every second that zebra is missing.
ExecStart={program} --pathspace {space} --config_file {config} --no_zebra --bgp_port 0 --vty_port 0 \\
    --log syslog --log-level errors --limit-fds 1024{options}
Restart=always
RestartSec=1

[Install]
WantedBy=multi-user.target
"""


def find_bgpd() -> str | None:
    """Return the path of bgpd, or None if FRR is not installed."""
    return shutil.which("bgpd", path="/usr/lib/frr:/usr/libexec/frr:/usr/lib64/frr")


def write_file(path: Path, text: str) -> None:
    """Write a file of the instance atomically. Only root and FRR can read the files that contain passwords."""
    if path.parent == DIRECTORY:
        files.create_directory(DIRECTORY, 0o750)
        shutil.chown(DIRECTORY, "root", "frr")
        DIRECTORY.chmod(0o750)
    try:
        files.create_directory(path.parent)
        files.write_file(path, text, *((0o640, "frr") if path.parent == DIRECTORY else (None, None)))
    except OSError as exc:
        raise OvnError(f"Cannot write {path}: {exc.strerror}.") from exc


def _negotiated_families(peer: dict[str, Any]) -> list[str]:
    """Return the address families that a session carries. A peer without the multiprotocol capability supports only IPv4."""
    if peer.get("bgpState") != "Established":
        return []
    capabilities = peer.get("neighborCapabilities", {}).get("multiprotocolExtensions", {})
    if not any(each.get("advertisedAndReceived") or each.get("received") for each in capabilities.values()):
        return ["ipv4"]
    return [family for family in FAMILIES if capabilities.get(f"{family}Unicast", {}).get("advertisedAndReceived")]


class Daemon:
    """Runs vtysh and systemctl for the instance. Each command may take `timeout` seconds."""

    def __init__(self, timeout: int) -> None:
        self.timeout = timeout
        self.systemd = Systemd(timeout)

    def files(self, program: str, config: Config) -> dict[Path, str]:
        """Return the content of the files that start the instance with a configuration."""
        options = f" {MIXED_FAMILIES}" if MIXED_FAMILIES in self._run(program, "--help") else ""
        return {
            DIRECTORY / "vtysh.conf": "no service integrated-vtysh-config\n",
            CONFIG_FILE: CONFIG.format(commands=config.text()),
            UNIT_FILE: UNIT.format(program=program, space=PATH_SPACE, config=CONFIG_FILE, options=options),
            **apparmor.rule_files(),
        }

    def running_config(self) -> Config:
        """Return the configuration of the running daemon, waiting for a daemon that has just started."""
        deadline = time.monotonic() + self.timeout
        while True:
            try:
                return parse(self._show("running-config"))
            except OvnError as exc:
                if time.monotonic() > deadline:
                    raise OvnError(f"The BGP daemon does not respond. For its log, run journalctl -u {SERVICE}. {exc}") from None
            time.sleep(0.1)

    def session(self, address: str) -> dict[str, Any]:
        """Return the state of the session with a peer."""
        peer = json.loads(self._show(f"bgp view {address} neighbors json")).get(address, {})
        return {
            "address": address,
            "asn": peer.get("remoteAs"),
            "state": peer.get("bgpState", "Unknown"),
            "uptime": peer.get("bgpTimerUpMsec", 0) // 1000,
            "families": _negotiated_families(peer),
            "prefixes_sent": sum(family.get("sentPrefixCounter", 0) for family in peer.get("addressFamilyInfo", {}).values()),
            "last_error": peer.get("lastNotificationReason", ""),
        }

    def validate(self, lines: Iterable[str]) -> None:
        """Raise Refused unless FRR's parser accepts all commands."""
        try:
            self._read_commands(lines, "--dryrun")
        except OvnError as exc:
            raise Refused(f"FRR rejected the BGP configuration. {exc}") from None

    def load(self, lines: Iterable[str]) -> None:
        """Apply commands to the running daemon."""
        self._read_commands(lines, "--daemon", "bgpd")

    def restart(self) -> None:
        """Start or restart the service. Peers that support graceful restart keep the routes in the meantime."""
        apparmor.reload_profile(self.timeout)
        self.systemd.restart(SERVICE)

    def delete(self) -> None:
        """Stop the service and delete all its files."""
        self.systemd.remove(UNIT_FILE)
        apparmor.remove_rules(self.timeout)
        for directory in (Path("/run/frr", PATH_SPACE), Path("/var/lib/frr", PATH_SPACE), DIRECTORY):
            if directory.exists():
                shutil.rmtree(directory)

    def _show(self, subject: str) -> str:
        return self._run("vtysh", "--pathspace", PATH_SPACE, "--daemon", "bgpd", "--command", f"show {subject}")

    def _read_commands(self, lines: Iterable[str], *options: str) -> None:
        """Pass commands to vtysh in a private file, because other users can read a command line."""
        with tempfile.TemporaryDirectory(dir="/run") as directory:
            Path(directory, "vtysh.conf").touch()
            path = Path(directory, "commands")
            files.write_file(path, "".join(f"{line}\n" for line in lines), 0o600)
            self._run("vtysh", "--config_dir", directory, "--vty_socket", f"/run/frr/{PATH_SPACE}", *options, "--inputfile", str(path))

    def _run(self, *command: str) -> str:
        try:
            return run(*command, timeout=self.timeout, environment={"VTYSH_HISTFILE": os.devnull})
        except CommandError as exc:
            raise OvnError(f"{command[0]} failed: {redact(exc.output or exc.reason)[:2000]}") from None
