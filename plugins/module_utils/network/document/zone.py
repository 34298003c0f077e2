# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""DNS zones: the names of networks' instances, there and back, as a zone file (RFC 1035, section 5). Pure."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterator
from dataclasses import dataclass

from ...model import values
from ..base import forms
from ..base.addresses import Address
from ..base.dns_names import extra_labels
from ..base.reading import Reading
from ..listener.addresses import is_internal
from ..state.document import Document, Network
from ..state.nic_addressing import addressing
from .dns_rows import listener_addresses
from .reverse_zone import address_range, pointer_name
from .zone_syntax import MAX_DATA_BYTES, caa_data, digest_data, escape_name, is_valid_name, quote_text, quoted_strings

TTL = 300
TTL_RANGE = range(2**31)
SERIAL_RANGE = 2**32
REVERSE = {4: ".in-addr.arpa", 6: ".ip6.arpa"}
APEX = "@"
LABEL = re.compile(r"\*|[a-zA-Z0-9_]([a-zA-Z0-9_-]{0,61}[a-zA-Z0-9_])?")
SERIAL = re.compile(r"^\S+ \d+ IN SOA \S+ \S+ (\d+) ", re.MULTILINE)
# The times of LXD's zones: refresh, retry, expire, and how long a missing name is remembered.
TIMES = "120 60 86400 30"
NAME_RULE = "A DNS name has at most 253 bytes, and 1 to 63 between dots."


@dataclass(frozen=True, order=True)
class Record:
    """One line of a zone; C(name) is whole, without the dot at its end, C(value) as it stands in the file."""

    name: str
    type: str
    value: str
    ttl: int = TTL


@dataclass(frozen=True)
class Zone:
    """A zone as a task describes it. C(extra) holds its records that follow from no network."""

    name: str
    nameservers: tuple[str, ...]
    contact: str
    translated: bool
    extra: tuple[Record, ...] = ()

    @property
    def version(self) -> int | None:
        """The address family of a reverse zone; None for a zone of names."""
        return next((version for version, end in REVERSE.items() if f".{self.name}".endswith(end)), None)


def read_zone(reading: Reading) -> Zone:
    """The zone of a task; what is wrong with it goes to the reading."""
    name = (reading.checked("name", forms.domain, reading.get("name")) or "invalid").lower()
    servers = [reading.checked(where, _host, text) for where, text in reading.items("dns_nameservers")]
    if not servers:
        reading.fault("dns_nameservers", "this option must list at least one name server. DNS servers reject a zone without NS records.")
    contact = reading.checked("dns_contact", _contact, reading.get("dns_contact", f"hostmaster.{name}"))
    extra = [record for each in reading.each("records") for record in _extra(each, name)]
    zone = Zone(name, tuple(server or "" for server in servers), contact or "", reading.get("network_nat", True), tuple(extra))
    _check_aliases(zone, reading)
    if not reading.is_remembered:
        _reject_none(reading)
    return zone


def _reject_none(reading: Reading) -> None:
    """Record an error for each domain name that is the word none."""
    for problem in forms.none_domains(reading.options, ("name", "dns_nameservers", "dns_contact")):
        reading.fault(*problem)
    entries = [entry for record in reading.each("records") for entry in record.each("entries")]
    for entry in (each for each in entries if each.get("type") in ("CNAME", "NS", "PTR", "MX", "SRV")):
        target = entry.get("value", "").split()[-1:]
        for problem in forms.none_domains({"value": target}, ("value",)):
            entry.fault(*problem)


def _host(text: str) -> str:
    return forms.domain(text).lower()


def _contact(text: str) -> str:
    """A mail address as a name: its dots before the @ are escaped."""
    user, at, domain = text.rpartition("@")
    name = ".".join([escape_name(user).replace(".", "\\."), _host(domain)]) if at else _host(text)
    if not is_valid_name(name):
        raise ValueError(f"{text!r} cannot be written as a DNS name. Use at most 253 bytes, with 1 to 63 before the @.")
    return name


def _extra(reading: Reading, zone: str) -> Iterator[Record]:
    name = reading.checked("name", _relative, reading.get("name"))
    whole = zone if name == APEX else f"{name}.{zone}"
    if not is_valid_name(whole):
        reading.fault("name", f"{whole!r} is too long. {NAME_RULE} Shorten the name.")
    for each in reading.each("entries"):
        value = each.checked("value", _value, each.get("type"), each.get("value"))
        ttl = each.checked("ttl", forms.within, each.get("ttl", TTL), TTL_RANGE, " seconds")
        yield Record(whole, each.get("type"), value or "", ttl or 0)


def _relative(text: str) -> str:
    if text != APEX and not all(LABEL.fullmatch(label) for label in text.split(".")):
        raise ValueError(
            f"{text!r} is not a valid record name. "
            f"Use dot-separated labels of letters, digits and hyphens, * for a wildcard, or {APEX} for the zone apex."
        )
    return text.lower()


def _value(kind: str, text: str) -> str:
    """What a record says, as it stands in a zone file."""
    read = {"A": _address_of(4), "AAAA": _address_of(6), "CNAME": _target, "NS": _target, "PTR": _target, "MX": _numbers(1),
            "SRV": _numbers(3), "TXT": _quoted, "CAA": lambda data: caa_data(_line(data))}
    return read[kind](text) if kind in read else digest_data(kind, _line(text))


def _address_of(version: int):
    return lambda text: str(forms.address(text, version))


def _target(text: str) -> str:
    return f"{_host(text)}."


def _numbers(count: int):
    """Numbers and then a name."""

    def read(text: str) -> str:
        *numbers, target = text.split() or [""]
        if len(numbers) != count or not all(values.NUMBER.fullmatch(each) and int(each) < 65536 for each in numbers):
            raise ValueError(f"{text!r} must be {'a number' if count == 1 else f'{count} numbers'} from 0 to 65535 followed by a domain name.")
        return " ".join([*numbers, _target(target)])

    return read


def _quoted(text: str) -> str:
    """Texts of at most 255 bytes each, in quotes."""
    return quoted_strings(_line(text)) if text.startswith('"') else quote_text(_line(text))


def _line(text: str) -> str:
    if not text.strip() or any(ord(letter) < 32 for letter in text):
        raise ValueError(f"{text!r} must be one line of text, not empty and without control characters.")
    if len(text.encode()) > MAX_DATA_BYTES:
        raise ValueError(f"the value has {len(text.encode())} bytes, but a DNS record holds at most {MAX_DATA_BYTES}. Shorten it.")
    return text.strip()


def _check_aliases(zone: Zone, reading: Reading) -> None:
    """A name that stands for another one has no records of its own."""
    counts = Counter(record.name for record in set(zone.extra))
    for each in zone.extra:
        if each.type == "CNAME" and (counts[each.name] > 1 or each.name == zone.name):
            reading.fault("records", (
                f"{each.name} is a CNAME and also has other records, which DNS does not allow. Remove the CNAME or the other records."
            ))


def zone_records(zone: Zone, document: Document) -> list[Record]:
    """All records but those of the zone itself, in order."""
    found = set(zone.extra)
    for network in document.networks.values():
        if _is_in(zone, network):
            found.update(record for record in _of_network(zone, network, document) if is_valid_name(_host_name(record)))
    return sorted(found)


def _host_name(record: Record) -> str:
    """Return the name of the instance or router in a generated record."""
    return record.value[:-1] if record.type == "PTR" else record.name


def _is_in(zone: Zone, network: Network) -> bool:
    options = network.settings.options
    names = [options.get(f"dns_zone_reverse_ipv{zone.version}")] if zone.version else options.get("dns_zone_forward") or []
    return zone.name in [name.rstrip(".").lower() for name in names if name]


def _of_network(zone: Zone, network: Network, document: Document) -> Iterator[Record]:
    """The instances' names, the router's: C(NETWORK.gw), and dns_names, which have no PTR records."""
    settings = network.settings
    named = [(f"{network.name}.gw", [side.router for side in settings.sides.values() if side.router])]
    named += [(nic.instance, addressing(nic, document).known) for nic in document.nics_of(network.name)]
    if zone.version is None:
        named += [(label, addressing(nic, document).known) for nic in document.nics_of(network.name) for label in extra_labels(nic.options)]
        named += listener_addresses(network.name, document).items()
    for name, addresses in named:
        for address in addresses:
            record = _record(zone, network, escape_name(name.lower()), address)
            if record:
                yield record


def _record(zone: Zone, network: Network, name: str, address: Address) -> Record | None:
    """A record for one address; none where addresses that are translated shall not be seen, or that lie in another zone."""
    if not zone.translated and network.settings.sides[address.version].nat and is_internal(address, network):
        return None
    if zone.version is None:
        return Record(f"{name}.{zone.name}", "A" if address.version == 4 else "AAAA", str(address))
    pointer = pointer_name(address, zone.name)
    if pointer is None:
        return None
    forward = network.settings.options.get("dns_zone_forward") or [network.settings.domain]
    return Record(pointer, "PTR", f"{name}.{forward[0].rstrip('.').lower()}.")


def zone_warnings(zone: Zone, document: Document) -> Iterator[str]:
    """Yield the names that the zone omits, and the reasons why a reverse zone has no PTR records for a network."""
    networks = [network for network in document.networks.values() if _is_in(zone, network)]
    names = {_host_name(record) for network in networks for record in _of_network(zone, network, document)}
    for name in sorted(name for name in names if not is_valid_name(name)):
        yield f"Zone {zone.name} omits {name}, which is not a valid name. {NAME_RULE} Rename the instance or network."
    if zone.version is None:
        return
    option, covered = f"dns_zone_reverse_ipv{zone.version}", address_range(zone.name)
    if not networks and not zone.extra:
        yield f"Reverse zone {zone.name} has no PTR records, because no network uses it. Set {option} on a network."
    for network in networks:
        subnet = network.settings.instance_subnet(zone.version)
        if not (subnet and covered and int(subnet[0]) <= covered[-1] and covered[0] <= int(subnet[-1])):
            yield (
                f"Reverse zone {zone.name} has no PTR records for network {network.name}, because it does not match the network's "
                f"IPv{zone.version} subnet ({subnet or 'none'}). Check the network's {option} option and the zone name."
            )


def check_zone(zone: Zone, records: list[Record], reading: Reading) -> None:
    """What the records of the networks must go together with."""
    addressed = {record.name for record in records if record.type in ("A", "AAAA")}
    for index, server in enumerate(zone.nameservers):
        if (server == zone.name or server.endswith(f".{zone.name}")) and server not in addressed:
            reading.fault(f"dns_nameservers[{index}]", (
                f"name server {server} is inside the zone but has no address record. Add an A or AAAA record for it."
            ))
    aliases = {record.name for record in zone.extra if record.type == "CNAME"}
    listed = set(zone.extra)
    for record in records:
        if record.name in aliases and record not in listed:
            reading.fault("records", f"the CNAME {record.name} conflicts with the name of an instance or with dns_names. Choose another name.")


def zone_file(zone: Zone, records: list[Record], before: str, day: str) -> str:
    """The zone file. Its serial changes with what it says, and only then; C(day) is YYYYMMDD."""
    found = SERIAL.search(before)
    serial = int(found[1]) if found else None
    if serial is not None and _text(zone, records, serial) == before:
        return before
    today = int(f"{day}00")
    return _text(zone, records, today if serial is None else max(today, serial + 1) % SERIAL_RANGE)


def _text(zone: Zone, records: list[Record], serial: int) -> str:
    own = [
        f"{zone.name}. 3600 IN SOA {zone.nameservers[0]}. {zone.contact}. {serial} {TIMES}",
        *(f"{zone.name}. {TTL} IN NS {server}." for server in zone.nameservers),
    ]
    lines = [f"{record.name}. {record.ttl} IN {record.type} {record.value}" for record in records]
    return "\n".join(["; Made by overlay.ovn.network_zone. Changes by hand are lost.", *own, *lines, ""])


def serial_of(text: str) -> int:
    """The serial of a zone file of ours."""
    found = SERIAL.search(text)
    return int(found[1]) if found else 0
