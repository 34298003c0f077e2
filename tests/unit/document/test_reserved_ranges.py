# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Automatic addresses leave room for container pools to grow."""

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.errors import InvalidInput

NETWORK = {"name": "net1", "ipv4_address": "10.10.1.1/29", "ipv6_address": "none"}


def allocate(site, count, *blocks):
    nics = [{"network": "net1", "instance": f"c{number}"} for number in range(count)]
    result = site.apply({"networks": [NETWORK], "network_nics": nics}, reserved_ranges={"net1": list(blocks)})
    return [int(each["ipv4_address"].rpartition(".")[2]) for each in result["network_nics"]], len(result.get("warnings", ()))


def test_a_reserved_range_is_used_last_and_changes_no_existing_address(site):
    assert allocate(site, 1) == ([2], 0)
    assert allocate(site, 4, "10.10.1.2/31") == ([2, 4, 5, 6], 0)
    assert allocate(site, 5, "10.10.1.2/31") == ([2, 4, 5, 6, 3], 1)


def test_an_invalid_range_is_rejected(site):
    with pytest.raises(InvalidInput) as error:
        allocate(site, 1, "fd42::/64")
    assert [each.path for each in error.value.faults] == ["reserved_ranges.net1"]
