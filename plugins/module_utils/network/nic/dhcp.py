# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""What a network tells its instances by DHCPv4 and DHCPv6 (ovn-nb(5), DHCP_Options:options)."""

from __future__ import annotations

from dataclasses import replace

from ...model import northbound as nb
from ...model.edits import Merge
from ...model.marks import DHCP_KEYS_MARK
from ...model.nb import dhcp
from ...model.rows import Row, row
from ..base.reading import Reading
from ..base.refs import Refs, network_marks, nic_marks
from ..state.nic import Nic
from ..state.settings import Settings, served

# Under l3only nothing but the router is on the link.
HOST_MASK = "255.255.255.255"


def read_dhcp_options(reading: Reading, version: int) -> dict[str, str]:
    """Return a network's additional DHCP options in OVN's syntax."""
    option = f"ipv{version}_dhcp_options"
    found = {key: reading.checked(f"{option}.{key}", _value, key, value, version) for key, value in reading.get(option, {}).items() if value is not None}
    return {key: value for key, value in found.items() if value is not None}


def _value(key: str, value: object, version: int) -> str:
    """Return the value of an additional option, or raise ValueError. One invalid option would stop DHCP in the whole network."""
    forms = (dhcp.IPV4 if version == 4 else dhcp.IPV6).forms
    if key in dhcp.DERIVED[version]:
        raise ValueError(f"{key} is derived from the network's address, DHCP, DNS and MTU options. Set those instead.")
    if not (form := forms.get(key)):
        raise ValueError(f"OVN has no DHCPv{version} option {key!r}. Use one of {', '.join(sorted(forms.keys() - dhcp.DERIVED[version]))}.")
    if isinstance(value, dict) or isinstance(value, list) and form in (dhcp.quoted, dhcp.file_name, dhcp.host):
        raise ValueError(f"{value!r} is not a single value. Use a string or a number.")
    if isinstance(value, list):
        return form(dhcp.several(key, list(map(str, value))))
    return form(str(int(value) if isinstance(value, bool) else value).strip())


def dhcp_rows(settings: Settings, refs: Refs, former: Settings | None = None) -> list[Row]:
    """One row for each family that has DHCP on."""
    return [row(nb.DHCP_OPTIONS, refs.dhcp[version].key, _columns(settings, former, version, network_marks(settings.names))) for version in served(settings)]


def nic_dhcp_rows(nic: Nic, settings: Settings, former: Settings | None = None) -> list[Row]:
    """Return the NIC's own DHCPv4 options, if it overrides the MTU or the gateway of its network."""
    if not (nic.overrides_dhcp and 4 in served(settings)):
        return []
    lease = replace(settings.lease, gateway=nic.gateways.get(4, settings.lease.gateway))
    own = replace(settings, mtu=nic.mtu or settings.mtu, lease=lease)
    return [row(nb.DHCP_OPTIONS, (f"{nic.port}-ip4",), _columns(own, former, 4, nic_marks(nic.names, nic.port)))]


def _columns(settings: Settings, former: Settings | None, version: int, marks: Merge) -> dict[str, object]:
    """Return the columns of a row. Options that the network neither derives nor has declared belong to someone else, and stay."""
    declared, before = (each.dhcp_options.get(version, {}) if each else {} for each in (settings, former))
    return {
        "cidr": str(settings.sides[version].subnet),
        "options": Merge({**dict.fromkeys(before), **declared, **(_four if version == 4 else _six)(settings)}),
        "external_ids": Merge({**marks.items, DHCP_KEYS_MARK: " ".join(sorted(declared)) or None}),
    }


def _four(settings: Settings) -> dict:
    side, lease = settings.sides[4], settings.lease
    routes = ",".join(f"{net},{gateway}" for net, gateway in lease.routes)
    return {
        "server_id": str(side.router),
        "server_mac": settings.mac,
        "lease_time": lease.seconds,
        "router": str(lease.gateway) if lease.gateway else None,
        "netmask": HOST_MASK if side.l3only else None,
        "classless_static_route": f"{{{routes}}}" if routes else None,
        "dns_server": _servers(settings, 4),
        "domain_name": f'"{settings.domain}"',
        "domain_search_list": _search(settings) if settings.is_incus else None,
        "mtu": settings.mtu,
    }


def _six(settings: Settings) -> dict:
    return {
        "server_id": settings.mac,
        "domain_search": _search(settings),
        "dns_server": _servers(settings, 6),
        "dhcpv6_stateless": str(not settings.stateful).lower() if settings.is_incus else None,
    }


def _search(settings: Settings) -> str:
    return f'"{",".join(settings.search)}"'


def _servers(settings: Settings, version: int) -> str | None:
    servers = [str(server) for server in settings.resolvers() if server.version == version]
    return f"{{{','.join(servers)}}}" if servers else None
