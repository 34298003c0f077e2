# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Virtual addresses, their backends and where these are, as texts: ovn-nb(5), Load_Balancer."""

from __future__ import annotations

import ipaddress
import re

from .. import values

ENDPOINT = re.compile(r"(\[(?P<bracketed>[0-9a-fA-F:.]+)\]|(?P<plain>[0-9.]+))(:(?P<port>[0-9]{0,5}))?")
SOURCE = re.compile(r"(\[(?P<six>[^\]]+)\]|(?P<four>[^:\[]+))(:.+)?")
# What stands before the name of a variable.
VARIABLE = "^"


def _endpoint(text: str) -> tuple[ipaddress.IPv4Address | ipaddress.IPv6Address, int]:
    """An address and its port, or 0."""
    found = ENDPOINT.fullmatch(text)
    try:
        address = values.address(found["bracketed"] or found["plain"] if found else text)
    except ValueError:
        raise ValueError(f"{text!r} is neither an IP address (10.0.0.2) nor an address with a port (10.0.0.2:80, [fd42::2]:80).") from None
    port = int(found["port"] or 0) if found else 0
    if port > 65535:
        raise ValueError(f"{text!r} is not an address with a port from 1 to 65535.")
    return address, port


def _written(address: ipaddress.IPv4Address | ipaddress.IPv6Address, port: int) -> str:
    """An endpoint as ovn-nbctl writes it."""
    if not port:
        return str(address)
    return f"[{address}]:{port}" if address.version == 6 else f"{address}:{port}"


def vip(text: str) -> str:
    """A virtual address, with or without a port, in the form of ovn-nbctl; what cannot be read, or is a variable, as it is."""
    try:
        return _written(*_endpoint(text.strip()))
    except ValueError:
        return text.strip()


def backends(text: str) -> str:
    """The backends of a virtual address in the same form."""
    parts = [part.strip() for part in text.split(",")]
    return ",".join(vip(part) for part in parts if part)


def monitored(text: str) -> str:
    """A virtual address that can be checked."""
    if VARIABLE in text:
        raise ValueError(f"{text!r} contains a template variable. OVN does not support health checks on template load balancers.")
    address, port = _endpoint(text.strip())
    if not port:
        raise ValueError(f"{text!r} has no port. A health check needs a VIP with a port, such as 10.0.0.2:80.")
    return _written(address, port)


def check_vip(key: str, value: str) -> None:
    """A virtual address and its backends, as OVN reads them."""
    if VARIABLE in key + value:
        raise ValueError("variables (^NAME) are allowed only in template load balancers. Set options.template to true, or use IP addresses.")
    address, port = _endpoint(key)
    for text in _parts(value):
        backend, its_port = _endpoint(text)
        if backend.version == 4 and text.startswith("["):
            raise ValueError(f"the backend {text} is IPv4. Remove the brackets, which are only for IPv6 addresses.")
        if backend.version != address.version:
            raise ValueError(f"the backend {text} is IPv{backend.version}, but the VIP is IPv{address.version}. Use one address family.")
        if bool(its_port) != bool(port):
            lacks, has = ("backend", "VIP") if port else ("VIP", "backend")
            raise ValueError(f"the {has} has a port, but the {lacks} has none (backend {text}). Set a port on both or on neither.")


def check_template(key: str, value: str) -> None:
    """The same with variables."""
    for name in sorted(variable_names({key: value})):
        if not values.LEXABLE.fullmatch(name):
            raise ValueError(f"{name!r} is not a valid variable name. Use letters, digits, _ and . only, and do not begin with a digit.")
    if not 0 < len(_words(key)) < 3:
        raise ValueError(
            "the VIP of a template load balancer must have the form ^NAME, ^NAME:^NAME or ^NAME:PORT. ^NAME stands for a template "
            "variable."
        )
    for text in _parts(value):
        if not text.startswith(VARIABLE):
            _endpoint(text)
        elif len(_words(text)) > 2:
            raise ValueError(
                f"the backend {text} of a template load balancer must have the form ^NAME, ^NAME:^NAME or ^NAME:PORT. ^NAME stands for a "
                "template variable."
            )


def variable_names(vips: dict[str, str]) -> set[str]:
    """Return the names of the template variables in VIPs and their backends."""
    return {name for key, value in vips.items() for name in re.findall(r"\^([^\]^:,\s]*)", f"{key},{value}")}


def with_brackets(text: str) -> str | None:
    """Return [ADDRESS]:PORT if an IPv6 address can also be read as an address followed by a port."""
    address, _colon, port = text.rpartition(":")
    bracketed = f"[{address}]:{port}"
    return bracketed if port.isdigit() and version_of(bracketed) == 6 else None


def _parts(value: str) -> list[str]:
    """Backends as OVN parts them; it forgives one comma at the end."""
    value = value.removesuffix(",")
    return value.split(",") if value else []


def _words(text: str) -> list[str]:
    return [word for word in text.split(":") if word]


def has_port(key: str) -> bool:
    """Whether a virtual address has a port; what is wrong may have."""
    try:
        return ":" in key if VARIABLE in key else bool(_endpoint(key)[1])
    except ValueError:
        return True


def version_of(text: str) -> int | None:
    """The family of an endpoint, if it is one."""
    try:
        return _endpoint(text.strip())[0].version
    except ValueError:
        return None


def check_mapping(key: str, value: str, source_needed: bool) -> None:
    """The logical switch port of a backend, and where health checks come from; a zone may follow."""
    address = ipaddress.ip_address(values.ip(key.strip("[]")))
    wanted = f"[{address}]" if address.version == 6 else str(address)
    if key != wanted:
        raise ValueError(f"OVN recognizes this backend address only in the form {wanted}. Use that form as the key.")
    port, colon, source = value.partition(":")
    if not port:
        raise ValueError(f"{value!r} does not begin with the name of a logical switch port. Use the form PORT:ADDRESS.")
    if (colon or source_needed) and not _is_source(source):
        raise ValueError(
            f"{value!r} has no source address for health checks. Use the form PORT:ADDRESS or PORT:ADDRESS:ZONE, with IPv6 addresses in brackets."
        )


def _is_source(text: str) -> bool:
    found = SOURCE.fullmatch(text)
    try:
        return found is not None and values.address(found["six"] or found["four"]).version == (6 if found["six"] else 4)
    except ValueError:
        return False


def hairpin_addresses(value: str) -> str:
    """One address of each family at most."""
    addresses = [ipaddress.ip_address(values.ip(word)) for word in value.split()]
    if not addresses or len({address.version for address in addresses}) < len(addresses):
        raise ValueError(f"{value!r} must be one IPv4 address, one IPv6 address, or one of each separated by a space.")
    return " ".join(map(str, addresses))
