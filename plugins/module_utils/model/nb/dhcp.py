# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""What DHCP tells instances: ovn-nb(5), DHCP_Options. One option that ovn-controller cannot read costs the instance all of DHCP."""

from __future__ import annotations

import re
from dataclasses import dataclass, field

from .. import values
from ..marks import NAME_MARK
from ..settings import Form, Keys, flags, keys, numbers, texts, words
from ..strings import quote, unescape
from ..table import Option, Table
from .common import DATABASE, EXTERNAL_IDS, OPTIONS

COUNT = 2**32 - 1
LONGEST = 255
DOMAINS = ("domain_search_list", "domain_search")
# Without these northd answers nobody.
NEEDED = {4: ("server_id", "server_mac", "lease_time"), 6: ("server_id",)}
# The options that a network resource derives from its other settings.
DERIVED = {
    4: (*NEEDED[4], "router", "netmask", "classless_static_route", "dns_server", "domain_name", "domain_search_list", "mtu"),
    6: (*NEEDED[6], "domain_search", "dns_server", "dhcpv6_stateless"),
}


def address_list(address: Form) -> Form:
    """One address, or several in braces."""

    def form(value: str) -> str:
        several = _in_braces(value)
        for word in [value] if several is None else _items(several):
            try:
                address(word)
            except ValueError as exc:
                raise ValueError(f"{value!r} is not a list of addresses: {exc} Use the form 10.0.0.1 or {{10.0.0.1, 10.0.0.2}}.") from None
        return value

    return form


def routes(value: str) -> str:
    """Pairs of a network and the router to it, in braces."""
    words_ = _items(_in_braces(value) or "")
    try:
        if len(words_) % 2:
            raise ValueError("Each destination network must be followed by a router address.")
        for network, router in zip(words_[::2], words_[1::2]):
            values.ipv4(values.ip_or_network(network).partition("/")[0])
            values.ipv4(router)
    except ValueError as exc:
        raise ValueError(f"{value!r} is not a list of routes: {exc} Use the form {{NETWORK,ROUTER, NETWORK,ROUTER}}.") from None
    return value


def several(key: str, items: list[str]) -> str:
    """A list in OVN's own writing: domain names with commas, all else in braces."""
    return ",".join(items) if key in DOMAINS else f"{{{', '.join(items)}}}"


def quoted(value: str) -> str:
    """Return a string option in OVN's syntax. The quotes are optional, and backslashes are literal unless all form valid escapes."""
    content = value[1:-1] if len(value) > 1 and value[0] == value[-1] == '"' else value
    text = unescape(content)
    if not value or '"' in content and (text is None or content == value):
        raise ValueError(f"{value!r} is not a valid string. Enclose it in double quotes, and escape those inside. Use '{quote(content)}'.")
    if len((content if text is None else text).encode()) > LONGEST:
        raise ValueError(f"{value!r} is too long for a DHCP option. Use at most {LONGEST} bytes.")
    return quote(content) if text is None else f'"{content}"'


def file_name(value: str) -> str:
    r"""Return a path in OVN's syntax. Without quotes, the \b of efi\boot is no control character."""
    has_control_escape = any(letter in "bfnrt" for letter in re.findall(r"\\(.)", value))
    return quoted(quote(value) if has_control_escape and '"' not in value else value)


def quoted_names(value: str) -> str:
    """Domain names in double quotes, separated by commas."""
    value = quoted(value)
    if value != '""':
        values.domain_names(value[1:-1])
    return value


def host(value: str) -> str:
    """A server: its name or IPv4 address. Both are text (RFC 2132, section 9.4), but OVN sends an unquoted address as four bytes."""
    return quoted(value if re.search(r'["A-Za-z]', value) else values.ipv4(value))


def _items(text: str) -> list[str]:
    """Split the contents of a set. In OVN's syntax, the comma after each item is optional."""
    return re.split(r"\s*,\s*|\s+", text.removesuffix(",").rstrip())


def _in_braces(value: str) -> str | None:
    """What stands in braces; None where there are none. Raises ValueError for one without the other."""
    if value.startswith("{") != value.endswith("}"):
        raise ValueError(f"{value!r} has unbalanced braces.")
    return value[1:-1].strip() if value.startswith("{") else None


@dataclass(frozen=True, eq=False)
class ByFamily(Keys):
    """Some options are called alike in both versions of DHCP, and mean something else."""

    four: Keys = field(default_factory=lambda: Keys({}))
    six: Keys = field(default_factory=lambda: Keys({}))

    def _tidied(self, key: str, value):
        tidied = self.four._tidied(key, value)
        return self.six._tidied(key, value) if tidied == value else tidied

    def of(self, row: dict) -> Keys:
        return self.six if ":" in (row.get("cidr") or "") else self.four


IPV4 = keys(
    texts(values.ipv4, "server_id", "netmask", "broadcast_address", "next_server"),
    texts(values.unicast_mac, "server_mac"),
    texts(
        address_list(values.ipv4), "router", "dns_server", "log_server", "lpr_server", "swap_server", "policy_filter",
        "router_solicitation", "nis_server", "ntp_server", "netbios_name_server", "tftp_server_address",
    ),
    texts(routes, "classless_static_route", "ms_classless_static_route"),
    texts(quoted, "hostname", "domain_name", "wpad"),
    texts(file_name, "bootfile_name", "bootfile_name_alt", "path_prefix"),
    texts(quoted_names, DOMAINS[0]),
    texts(host, "tftp_server"),
    # The sizes that ovn-controller sends (lib/ovn-l7.h); for some the manual has narrower ones that nothing enforces.
    numbers(0, COUNT, "lease_time", "T1", "T2", "arp_cache_timeout", "tcp_keepalive_interval"),
    numbers(68, 65535, "mtu"),
    numbers(0, 255, "default_ttl", "tcp_ttl", "netbios_node_type"),
    words("ip_forward_enable", "0", "1"),
    words("router_discovery", "0", "1"),
    words("ethernet_encap", "0", "1"),
)
IPV6 = keys(
    texts(values.unicast_mac, "server_id"),
    texts(address_list(values.ipv6), "dns_server"),
    texts(file_name, "bootfile_name", "bootfile_name_alt"),
    texts(quoted_names, DOMAINS[1], "fqdn"),
    flags("dhcpv6_stateless"),
)


def _lacks(row: dict) -> tuple[str, str] | None:
    """Report missing mandatory options. This is a warning because a later task may add them."""
    held = row.get("options") or {}
    version = 6 if ":" in (row.get("cidr") or "") else 4
    missing = [key for key in NEEDED[version] if not held.get(key)]
    if not missing:
        return None
    needs = " and ".join(filter(None, (", ".join(NEEDED[version][:-1]), NEEDED[version][-1])))
    return "options", f"DHCPv{version} needs {needs}; otherwise OVN does not answer DHCP requests. Add {', '.join(missing)}."


DHCP_OPTIONS = Table(
    "DHCP_Options",
    DATABASE,
    plural="dhcp_options",
    key=(NAME_MARK,),
    options=(
        Option("cidr", check=values.network, needed=True),
        Option("options", "dict", keys=ByFamily({**IPV6.forms, **IPV4.forms}, four=IPV4, six=IPV6), several=several),
        EXTERNAL_IDS,
    ),
    doubts=(_lacks,),
)

DHCP_RELAY = Table(
    "DHCP_Relay",
    DATABASE,
    plural="dhcp_relays",
    since="24.09",
    ambiguous=True,
    options=(
        Option("name", required=True, check=values.filled),
        Option("servers", check=values.ipv4, needed=True),
        OPTIONS,
        EXTERNAL_IDS,
    ),
)
