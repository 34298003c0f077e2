# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Indexes and cached results equal those of a plain scan."""

from __future__ import annotations

from ipaddress import ip_network

from hypothesis import given, settings
from hypothesis import strategies as st

from ansible_collections.overlay.ovn.plugins.module_utils.network.base.prefix_index import PrefixIndex
from ansible_collections.overlay.ovn.plugins.module_utils.network.state.derived import derived
from ansible_collections.overlay.ovn.plugins.module_utils.network.state.document import Document

IPV4 = st.builds(lambda host, length: ip_network((f"10.0.0.{host}", length), strict=False), st.integers(0, 63), st.integers(26, 32))
IPV6 = st.builds(lambda host, length: ip_network((f"::10.0.0.{host}", length), strict=False), st.integers(0, 63), st.integers(122, 128))
PREFIXES = IPV4 | IPV6 | st.sampled_from((ip_network("0.0.0.0/0"), ip_network("::/0")))


@settings(deadline=None)
@given(st.lists(PREFIXES), PREFIXES)
def test_the_prefix_index_finds_all_overlaps(prefixes, wanted):
    expected = [position for position, each in enumerate(prefixes) if each.version == wanted.version and each.overlaps(wanted)]
    assert PrefixIndex(prefixes).overlapping(wanted) == expected


def test_a_cached_result_still_enters_the_read_set():
    document, nics_of = Document(), derived(lambda network, document: document.nics_of(network))
    nics_of("net1", document)
    assert not document.looks.users
    with document.looks.noted():
        assert nics_of("net1", document) is nics_of("net1", document)
    assert list(document.looks.users) == [("network_nics", ("networks", ("net1",)))]
