# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The name of an instance in DNS, as a row of its NIC: from the name to the addresses and back."""

from __future__ import annotations

from ...model import northbound as nb
from ...model.edits import Members, Merge, Replace
from ...model.rows import Row, row
from ...model.values import spelt
from ..base.addresses import Address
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
    name, addresses = dns_name(nic, settings), here.known if nic.is_known else []
    found, versions = _records(name, addresses), {each.version for each in addresses}
    options = {}
    if OWNED_KEY not in observed.unsupported:
        options["options"] = OWNED if len(versions) == 1 else NOT_OWNED
    if versions == {4} and answers_with_mapped_address(settings, observed):
        found[name] += f" {MAPPED_PREFIX}{addresses[0]}"
    records = row(nb.DNS, (nic.port,), {"records": Replace(found), **options, "external_ids": nic_marks(nic.names, nic.port)})
    # What was taken over has other UUIDs, and outlives a switch that is removed by hand.
    records.among = refs.records if is_new and nic.names.base.startswith(PREFIX) else None
    return [records, Row(refs.internal_switch, {"dns_records": Members(add=frozenset([records.ref]))})]


def answers_with_mapped_address(settings: Settings, observed: Observed) -> bool:
    """This is the only way to answer an AAAA query. Some programs cannot use the address, so the default is only where all lookups would fail."""
    return OWNED_KEY in observed.unsupported and _has_no_server(settings) if settings.dns_mapped is None else settings.dns_mapped


def _has_no_server(settings: Settings) -> bool:
    """Return whether instances send their queries to the router, which answers only from DNS rows."""
    return settings.sides[4].router in settings.nameservers if settings.nameservers else settings.uplink is None


def dns_name(nic: Nic, settings: Settings) -> str:
    return f"{nic.instance}.{nic.domain or settings.domain}".lower()


def _records(name: str, addresses: list[Address]) -> dict[str, str]:
    if not addresses:
        return {}
    return {name: " ".join(map(spelt, addresses)), **{_pointer(each): name for each in addresses}}


def _pointer(address: Address) -> str:
    """Its name under arpa, in a tenth of the time that ipaddress takes."""
    if address.version == 4:
        return "{3}.{2}.{1}.{0}.in-addr.arpa".format(*address.packed)
    return ".".join(address.packed.hex()[::-1]) + ".ip6.arpa"
