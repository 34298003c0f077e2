# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The name of an instance in DNS, as a row of its NIC: from the name to the addresses and back."""

from __future__ import annotations

from ...model import northbound as nb
from ...model.edits import Edit, Members, Merge, Replace
from ...model.rows import Row, row
from ...model.values import spelt
from ..base.addresses import Address
from ..base.dns_names import extra_labels, qualified_name
from ..base.names import PREFIX
from ..base.refs import Refs, nic_marks
from ..state.document import Observed
from ..state.nic import Nic
from ..state.nic_addressing import Addressing
from ..state.settings import Settings

# OVN refuses a query for the missing address family of an owned name. Otherwise the query waits for a DNS server that may not exist.
OWNED_KEY = "ovn-owned"
OWNED, NOT_OWNED = Merge({OWNED_KEY: "true"}), Merge({OWNED_KEY: None})
MAPPED_PREFIX = "::ffff:"


def dns_rows(here: Addressing, refs: Refs, observed: Observed, *, is_new: bool) -> list[Row]:
    """Return the NIC's DNS row and its reference from the switch. Even an empty row makes ovn-northd recompute, so dns_mode none has no row."""
    nic, settings = here.nic, here.settings
    if settings.dns_mode == "none":
        return [row(nb.DNS, (nic.port,), state="absent", among=refs.records)]
    addresses = here.known if nic.is_known else []
    found = _records(nic, settings, addresses, observed) if addresses else {}
    columns = record_columns(found, observed, is_owned=len({each.version for each in addresses}) == 1)
    records = row(nb.DNS, (nic.port,), {**columns, "external_ids": nic_marks(nic.names, nic.port)})
    # What was taken over has other UUIDs, and outlives a switch that is removed by hand.
    records.among = refs.records if is_new and nic.names.base.startswith(PREFIX) else None
    return [records, Row(refs.internal_switch, {"dns_records": Members(add=frozenset([records.ref]))})]


def record_columns(records: dict[str, str], observed: Observed, *, is_owned: bool) -> dict[str, Edit]:
    """Return the columns of a DNS row, apart from its external_ids."""
    options = {} if OWNED_KEY in observed.unsupported else {"options": OWNED if is_owned else NOT_OWNED}
    return {"records": Replace(records), **options}


def answer(addresses: list[Address], *, is_mapped: bool) -> str:
    """Return the value of a record. With `is_mapped`, a name without an IPv6 address also gets the IPv4-mapped one."""
    text = " ".join(map(spelt, addresses))
    return f"{text} {MAPPED_PREFIX}{addresses[0]}" if is_mapped and all(each.version == 4 for each in addresses) else text


def answers_with_mapped_address(settings: Settings, observed: Observed) -> bool:
    """This is the only way to answer an AAAA query. Some programs cannot use the address, so the default is only where all lookups would fail."""
    return OWNED_KEY in observed.unsupported and has_no_server(settings) if settings.dns_mapped is None else settings.dns_mapped


def has_no_server(settings: Settings) -> bool:
    """Return whether instances send their queries to the router, which answers only from DNS rows."""
    return settings.sides[4].router in settings.nameservers if settings.nameservers else settings.uplink is None


def dns_name(nic: Nic, settings: Settings) -> str:
    return f"{nic.instance}.{nic.domain or settings.domain}".lower()


def _records(nic: Nic, settings: Settings, addresses: list[Address], observed: Observed) -> dict[str, str]:
    """Return the names of a NIC in its own network. The qualified name of an instance never leads to a nested NIC."""
    name = dns_name(nic, settings)
    names = [name] if nic.nested else [name, qualified_name(nic.instance, nic.network)]
    for label in extra_labels(nic.options):
        names += [f"{label}.{settings.domain}".lower(), qualified_name(label, nic.network)]
    text = answer(addresses, is_mapped=answers_with_mapped_address(settings, observed))
    return {**dict.fromkeys(names, text), **{pointer(each): name for each in addresses}}


def pointer_versions(source: Settings) -> set[int]:
    """Return the IP versions for which a network's peers get its PTR records. They would hide those of a reverse zone."""
    return {version for version in (4, 6) if not source.options.get(f"dns_zone_reverse_ipv{version}")}


def pointer(address: Address) -> str:
    """Its name under arpa, in a tenth of the time that ipaddress takes."""
    if address.version == 4:
        return "{3}.{2}.{1}.{0}.in-addr.arpa".format(*address.packed)
    return ".".join(address.packed.hex()[::-1]) + ".ip6.arpa"
