# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The filters instance_addresses and port_name."""

import pytest
from ansible.errors import AnsibleError

from ansible_collections.overlay.ovn.plugins.filter.instances import instance_addresses, port_name

pytestmark = pytest.mark.once

INFO = {"nics": [{"instance": "102", "name": "eth0", "addresses": ["fd42::2", "10.1.0.2"]}]}


def test_ipv4_addresses_come_first():
    assert instance_addresses(INFO, 102) == ["10.1.0.2", "fd42::2"]


def test_an_unknown_nic_is_an_error():
    with pytest.raises(AnsibleError, match="eth7"):
        instance_addresses(INFO, "102", "eth7")


@pytest.mark.parametrize(
    ("network", "expected"), [({"name": "back"}, "overlay-back"), ({"name": "back", "renamed_from": "old"}, "overlay-old")]
)
def test_a_port_name_has_the_base_name_of_its_network(network, expected):
    assert port_name(102, "back", "eth1", [network]) == f"{expected}-instance-102-eth1"
