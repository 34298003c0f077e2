# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""What a network tells its instances by DHCPv4 and DHCPv6 (ovn-nb(5), DHCP_Options:options)."""

from __future__ import annotations

from dataclasses import replace
from ipaddress import ip_address, ip_network

from ...errors import first_few
from ...model import northbound as nb
from ...model.edits import Merge
from ...model.marks import DHCP_KEYS_MARK
from ...model.nb import dhcp
from ...model.rows import Row, row
from ..base.addresses import Address, Prefix
from ..base.reading import Reading
from ..base.refs import Refs, network_marks, nic_marks
from ..state.document import Document, Observed
from ..state.nic import Nic
from ..state.settings import Settings, served
from .guest_routes import ANYWHERE, guest_settings, offers_dns, specific_routes

# Under l3only nothing but the router is on the link.
HOST_MASK = "255.255.255.255"
ON_LINK = ip_address("0.0.0.0")
# An option holds 255 bytes, and a route takes up to 9. Two more routes are for the default gateway.
MAX_ROUTES = 26
DNS_KEYS = frozenset({"dns_server", "domain_name", "domain_search_list", "domain_search"})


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


def unused_dhcp_rows(settings: Settings, refs: Refs, observed: Observed) -> list[Row]:
    """Name a daemon's unused DHCPv6 row, so that it is deleted with the network. LXD and Incus need it if a takeover is canceled."""
    is_unused = refs.dhcp[6] in observed.adopted and not settings.dhcpv6()
    return [Row(refs.dhcp[6], {"external_ids": Merge({})})] if is_unused else []


def nic_dhcp_rows(nic: Nic, document: Document, former: Settings | None = None) -> dict[int, Row]:
    """Return the NIC's own DHCP options by IP version, where they differ from those of its network."""
    if not nic.overrides_dhcp:
        return {}
    settings = document.networks[nic.network].settings
    own = _with_routes(guest_settings(nic, settings), nic, document)
    has_dns = offers_dns(nic, settings)
    return {
        version: row(nb.DHCP_OPTIONS, (f"{nic.port}-ip{version}",), _columns(own, former, version, nic_marks(nic.names, nic.port), has_dns=has_dns))
        for version in served(settings)
        if version == 4 or not has_dns
    }


def _with_routes(settings: Settings, nic: Nic, document: Document) -> Settings:
    """Add the NIC's specific routes to the lease, as far as they fit into the option. The network's own routes take precedence."""
    routes = [(prefix, hop) for prefix, hop in specific_routes(nic, document) if prefix.version == 4]
    room = max(0, MAX_ROUTES - len(settings.lease.routes))
    if routes[room:] and 4 in served(settings) and not nic.options.get("configure_netns"):
        document.notices.append(
            f"NIC {nic.instance} {nic.device} gets no route to {first_few([str(prefix) for prefix, _hop in routes[room:]])}, because DHCP "
            f"has room for {MAX_ROUTES} routes. Add a route that covers them to ipv4_dhcp_routes of network {nic.network}."
        )
    return replace(settings, lease=replace(settings.lease, routes=(*settings.lease.routes, *routes[:room])))


def classless_routes(settings: Settings) -> list[tuple[Prefix, Address]]:
    """Return the static routes of a lease. Clients that get any ignore the router option (RFC 3442), so they include the default route."""
    side, lease = settings.sides[4], settings.lease
    routes = list(lease.routes)
    if routes and lease.gateway and ANYWHERE[4] not in dict(routes):
        routes.append((ANYWHERE[4], lease.gateway))
    if side.l3only:
        hops = dict.fromkeys(ip_network(hop) for _prefix, hop in routes if not hop.is_unspecified)
        return [*((hop, ON_LINK) for hop in hops if hop not in dict(routes)), *routes]
    return routes


def _columns(settings: Settings, former: Settings | None, version: int, marks: Merge, *, has_dns: bool = True) -> dict[str, object]:
    """Return the columns of a row. Options that the network neither derives nor has declared belong to someone else, and stay."""
    declared, before = (each.dhcp_options.get(version, {}) if each else {} for each in (settings, former))
    derived = (_four if version == 4 else _six)(settings)
    if not has_dns:
        derived |= dict.fromkeys(derived.keys() & DNS_KEYS)
    return {
        "cidr": str(settings.sides[version].subnet),
        "options": Merge({**dict.fromkeys(before), **declared, **derived}),
        "external_ids": Merge({**marks.items, DHCP_KEYS_MARK: " ".join(sorted(declared)) or None}),
    }


def _four(settings: Settings) -> dict:
    side, lease = settings.sides[4], settings.lease
    routes = ",".join(f"{net},{gateway}" for net, gateway in classless_routes(settings))
    return {
        "server_id": str(side.router),
        "server_mac": settings.mac,
        "lease_time": lease.seconds,
        "router": str(lease.gateway) if lease.gateway else None,
        "netmask": HOST_MASK if side.l3only else None,
        "classless_static_route": f"{{{routes}}}" if routes else None,
        "dns_server": _servers(settings, 4),
        "domain_name": f'"{settings.domain}"',
        "domain_search_list": _search(settings) if settings.is_incus or settings.search != (settings.domain,) else None,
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
