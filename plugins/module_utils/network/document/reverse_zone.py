# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Map IP addresses to names in reverse DNS zones, including classless IPv4 zones (RFC 2317)."""

from __future__ import annotations

import re

from ..base.addresses import Address

CLASSLESS = re.compile(r"(?P<first>[0-9]{1,3})(?P<separator>[/-])(?P<second>[0-9]{1,3})\.(?P<parent>([0-9]{1,3}\.){3}in-addr\.arpa)")


def pointer_name(address: Address, zone: str) -> str | None:
    """Return the name of an address's PTR record in a zone, or None if the zone does not cover the address."""
    pointer = address.reverse_pointer
    if address.version == 4 and CLASSLESS.fullmatch(zone):
        return f"{pointer.partition('.')[0]}.{zone}" if int(address) in address_range(zone) else None
    return pointer if f".{pointer}".endswith(f".{zone}") else None


def address_range(zone: str) -> range:
    """Return the addresses that a reverse zone covers, as integers. The range is empty if the name is malformed."""
    if found := CLASSLESS.fullmatch(zone):
        first = int(found["first"])
        return address_range(found["parent"])[first : first + _classless_size(first, found["separator"], int(found["second"]))]
    pattern, base, bits, free_bits = ("0|[1-9][0-9]{0,2}", 10, 8, 32) if zone.endswith("in-addr.arpa") else ("[0-9a-f]", 16, 4, 128)
    start = 0
    for label in reversed(zone.split(".")[:-2]):
        free_bits -= bits
        if free_bits < 0 or not re.fullmatch(pattern, label) or int(label, base) >= 2**bits:
            return range(0)
        start += int(label, base) << free_bits
    return range(start, start + 2**free_bits)


def _classless_size(first: int, separator: str, second: int) -> int:
    """Return the number of addresses in 64/26, 64-26 or 64-127. A label such as 0-31, which is a whole subnet, is read as a range."""
    count = second - first + 1
    is_subnet = count > 0 and count & (count - 1) == 0 and first % count == 0
    if (separator == "/" or not is_subnet) and 24 <= second <= 32 and first % 2 ** (32 - second) == 0:
        return 2 ** (32 - second)
    return max(count, 0) if separator == "-" else 0
