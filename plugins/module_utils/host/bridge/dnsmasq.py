# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The dnsmasq service that provides DNS, DHCP and router advertisements on a managed bridge."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path

from ...errors import Fault
from ...network.base.addresses import Range
from ...network.base.forms import LEASE_MAX
from ...system.commands import CommandError, find_program, run
from ...system.units import unit_state
from ..links import boot
from ..links.actions import AddSymlink, DeleteFile, Step
from ..links.config_files import HEADER, etc, file_steps
from ..links.programs import TIMEOUT
from .spec import Bridge, Names
from .systemd import stop, systemctl


def configuration(bridge: Bridge) -> str:
    """Return the configuration file, or an empty string if the bridge needs no dnsmasq."""
    if not bridge.needs_dnsmasq:
        return ""
    # bind-dynamic leaves port 53 of other addresses to services such as systemd-resolved, and ignores queries from other interfaces.
    lines = [HEADER, f"interface={bridge.name}", "except-interface=lo", "bind-dynamic", *_dns(bridge)]
    if dhcp := [*_dhcp4(bridge), *_dhcp6(bridge)]:
        lines += ["dhcp-authoritative", "quiet-ra", f"dhcp-leasefile={_lease_file(bridge.names)}", *dhcp]
    return "\n".join([*lines, bridge.settings.raw_dnsmasq])


def _configuration_file(names: Names) -> Path:
    """Return a path that AppArmor's dnsmasq profile allows, and that the host's own dnsmasq does not load."""
    return etc("dnsmasq.d-available", f"{names.boot_unit}.conf")


def _lease_file(names: Names) -> str:
    return f"/var/lib/misc/dnsmasq.{names.boot_unit}.leases"


def _dns(bridge: Bridge) -> Iterator[str]:
    domain, mode = bridge.settings.domain, bridge.settings.dns_mode
    # /etc/hosts often maps the host's name to a loopback address, which is wrong for instances.
    yield "no-hosts" if bridge.serves_dns else "port=0"
    if mode != "none":
        yield from (f"domain={domain}", f"local=/{domain}/", f"interface-name=_gateway.{domain},{bridge.name}")
    if mode != "dynamic":
        yield "dhcp-ignore-names"


def _lease_time(seconds: int) -> str:
    return "infinite" if seconds == LEASE_MAX else str(seconds)


def _dhcp4(bridge: Bridge) -> Iterator[str]:
    settings, family = bridge.settings, bridge.settings.families.get(4)
    if not family or not family.dhcp:
        return
    yield from (f"dhcp-range={each.first},{each.last},{_lease_time(family.lease_seconds)}" for each in bridge.uplink.sides[4].leased)
    yield f"dhcp-option-force=option:mtu,{settings.mtu}"
    yield ",".join(["dhcp-option=option:dns-server", *(str(each) for each in bridge.uplink.resolvers() if each.version == 4)])
    if settings.dhcp_gateway is not None:
        yield f"dhcp-option=option:router,{settings.dhcp_gateway}".rstrip(",")
    if settings.search:
        yield ",".join(["dhcp-option-force=option:domain-search", *settings.search])


def _dhcp6(bridge: Bridge) -> Iterator[str]:
    family = bridge.settings.families.get(6)
    if not family:
        return
    subnet = family.address.network
    yield "enable-ra"
    if family.leases:
        ranges = bridge.uplink.sides[6].leased or [Range(subnet[min(2, subnet.num_addresses - 1)], subnet[-1])]
        yield from (f"dhcp-range={each.first},{each.last},{subnet.prefixlen},{_lease_time(family.lease_seconds)}" for each in ranges)
    elif subnet.prefixlen == 64:  # SLAAC works with no other length
        yield f"dhcp-range={subnet.network_address},{'ra-stateless' if family.dhcp else 'ra-only'},64,{_lease_time(family.lease_seconds)}"
    yield ",".join(["dhcp-option=option6:dns-server", *(f"[{each}]" for each in bridge.uplink.resolvers() if each.version == 6)])
    if bridge.settings.search:
        yield ",".join(["dhcp-option=option6:domain-search", *bridge.settings.search])


def syntax_errors(bridge: Bridge) -> list[Fault]:
    """Return an error if dnsmasq is installed and rejects the option raw_dnsmasq."""
    program = find_program("dnsmasq")
    if not program or not bridge.settings.raw_dnsmasq:
        return []
    try:
        run(program, "--test", "--conf-file=-", stdin=bridge.settings.raw_dnsmasq + "\n", timeout=TIMEOUT)
    except CommandError as exc:
        return [Fault("raw_dnsmasq", f"{exc.output or exc.reason}. Correct that line, see dnsmasq(8).")]
    return []


def _unit(names: Names) -> str:
    pid_file = f"/run/{names.dnsmasq_unit}.pid"
    return "\n".join(
        [
            HEADER,
            "[Unit]",
            "Description=DNS and DHCP for a managed OVN uplink bridge",
            f"After=network.target {names.boot_unit}.service",
            "StartLimitIntervalSec=0",
            "",
            "[Service]",
            "Type=forking",
            f"PIDFile={pid_file}",
            f"ExecStart=dnsmasq --conf-file={_configuration_file(names)} --pid-file={pid_file}",
            "Restart=on-failure",
            "RestartSec=5",
            "ProtectSystem=full",
            "ProtectHome=yes",
            "",
            "[Install]",
            f"WantedBy={boot.WANTED_BY}",
        ]
    )


def dnsmasq_steps(names: Names, text: str, restart: bool = False) -> list[Step]:
    """Return the steps that run dnsmasq with the configuration `text`, or that remove the service if `text` is empty."""
    unit = f"{names.dnsmasq_unit}.service"
    path, link = Path(boot.UNITS, unit), Path(boot.UNITS, f"{boot.WANTED_BY}.wants", unit)
    steps = file_steps(_configuration_file(names), text) + file_steps(path, text and _unit(names), own_directory=False)
    steps += file_steps(names.file("conf"), "")  # the path of earlier releases
    if link.is_symlink() != bool(text):
        enable, disable = (AddSymlink(str(link), str(path)),), (DeleteFile(str(link)),)
        steps.append(
            Step(f"unit {unit}", {"enabled": not text}, {"enabled": bool(text)}, *((enable, disable) if text else (disable, enable)))
        )
    if not steps and (not text or not restart and unit_state(unit).active):
        return []
    label, reload = f"service {unit}", systemctl("daemon-reload")
    start = systemctl("start", unit, remedy=f"Read journalctl -u {unit}. Another DNS or DHCP server may be using the port.")
    # Stopping first ensures that an interrupted task never leaves dnsmasq running with an outdated configuration.
    if stopping := stop(unit):
        steps.insert(0, Step(label, {"running": True}, {"running": False}, stopping, (reload, start)))
    if text:
        return [*steps, Step(label, {"running": False}, {"running": True}, (reload, start), (systemctl("stop", unit),))]
    return [*steps, Step(label, {"running": False}, {}, (DeleteFile(_lease_file(names)), reload), (reload,))]
