# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Lists that OVN has as one text, each in a writing of its own: a list of YAML is written as that, and both are one."""

from __future__ import annotations

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.errors import InvalidInput
from ansible_collections.overlay.ovn.plugins.module_utils.model import northbound as nb

DHCP = {"server_id": "10.0.0.1", "server_mac": "00:16:3e:00:00:01", "lease_time": 3600}
CASES = {
    "backends": (nb.LOAD_BALANCER, "vips", "198.18.0.1:80", ["10.0.0.2:80", "10.0.0.3:80"], "10.0.0.2:80,10.0.0.3:80"),
    "addresses of a name": (nb.DNS, "records", "www.ovn", ["10.0.0.2", "fd42::2"], "10.0.0.2 fd42::2"),
    "servers": (nb.DHCP_OPTIONS, "options", "dns_server", ["198.18.1.1", "198.18.1.2"], "{198.18.1.1, 198.18.1.2}"),
    "routes": (nb.DHCP_OPTIONS, "options", "classless_static_route", ["10.1.0.0/16,10.0.0.9"], "{10.1.0.0/16,10.0.0.9}"),
    "domains": (nb.DHCP_OPTIONS, "options", "domain_search_list", ["ovn", "example.org"], '"ovn,example.org"'),
    "a text without quotes": (nb.DHCP_OPTIONS, "options", "domain_name", "ovn", '"ovn"'),
}


@pytest.mark.parametrize("case", CASES)
def test_a_list_is_written_as_ovn_reads_it(database, four_steps, case):
    table, option, key, given, written = CASES[case]
    row = {"name": "x", **({"cidr": "10.0.0.0/24"} if table is nb.DHCP_OPTIONS else {})}
    rest = DHCP if table is nb.DHCP_OPTIONS else {}
    four_steps(lambda **other: database.task(table, **other), **row, **{option: {**rest, key: given}})
    assert database.rows(table.name)[0][option][key] == written
    assert not database.task(table, **row, **{option: {**rest, key: written}})["changed"]


def test_other_keys_take_one_value(database):
    with pytest.raises(InvalidInput, match="external_ids: key 'note': must be a single value, not a list"):
        database.task(nb.LOAD_BALANCER, name="x", external_ids={"note": ["a", "b"]})
    with pytest.raises(InvalidInput, match="vips: key '198.18.0.1': item 0 must be a single value, not a dictionary"):
        database.task(nb.LOAD_BALANCER, name="x", vips={"198.18.0.1": [{"a": 1}]})
