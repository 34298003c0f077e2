# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The search for an automatic listen address agrees with a test of every address."""

from ipaddress import ip_network
from random import Random

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.network.listener.uplink_use import _free_in


@pytest.mark.parametrize("route", ["198.18.2.0/27", "198.18.2.8/31", "198.18.2.9/32", "fd42:18:2::/123", "fd42:18:2::8/128"])
def test_the_free_addresses_are_found_in_order(route):
    route, random = ip_network(route), Random(route)
    usable = [each for each in route if each >= next(_free_in(route, []))]
    usable = usable[:-1] if route.num_addresses > 2 else usable
    nearby = route.supernet(new_prefix=route.max_prefixlen - 6)
    candidates = [prefix for size in (3, 4, 5, 6, 6) for prefix in nearby.subnets(size)]
    for _case in range(300):
        taken = random.sample(candidates, random.randrange(120))
        free = [address for address in usable if not any(address in prefix for prefix in taken)]
        assert list(_free_in(route, taken)) == free
