# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The index of ACL rules finds the same rule as a comparison with each of them."""

from __future__ import annotations

from unittest.mock import patch

from hypothesis import given, settings
from hypothesis import strategies as st

from ansible_collections.overlay.ovn.plugins.module_utils.network.acl import coverage
from ansible_collections.overlay.ovn.plugins.module_utils.network.acl.subjects import read_subject
from ansible_collections.overlay.ovn.plugins.module_utils.network.state.acl import Rule

WORDS = ("10.0.0.1", "10.0.0.3", "10.0.0.1-10.0.0.3", "10.0.0.0/24", "0.0.0.0/0", "fd42::1", "fd42::/64", "::/0", "$a", "b", "@internal")
SUBJECTS = st.just(()) | st.lists(st.sampled_from(WORDS).map(read_subject), max_size=3).map(tuple)
PORTS = st.just(()) | st.lists(st.sampled_from(("1", "2", "3", "1-3", "2-9", "1-65535", "65535")), max_size=2).map(tuple)
ICMP = st.sampled_from((None, 0, 8))
RULES = st.one_of(
    st.builds(Rule, st.just(""), st.just("ingress"), st.just(0), st.just("drop"), st.just("enabled"), SUBJECTS, SUBJECTS, **options)
    for options in (
        {},
        {"protocol": st.sampled_from(("tcp", "udp")), "source_ports": PORTS, "destination_ports": PORTS},
        {"protocol": st.sampled_from(("icmp4", "icmp6")), "icmp_type": ICMP, "icmp_code": ICMP},
    )
)
RANGES = st.lists(st.tuples(st.integers(0, 12), st.integers(0, 3)).map(lambda each: (each[0], sum(each))), max_size=4)


@settings(deadline=None)
@given(st.lists(RULES, min_size=4, max_size=12), st.sampled_from((4, 6)), st.sampled_from((3, coverage.RULES_PER_INDEX)))
def test_the_index_finds_the_first_covering_rule(rules, version, rules_per_index):
    for count in range(len(rules) + 1):
        with patch.object(coverage, "RULES_PER_INDEX", rules_per_index):
            index = coverage.RuleIndex(rules[:count], version)
        for weak in (each for each in rules if coverage.header_fields(each, version)):
            covering = (position for position, strong in enumerate(rules[:count]) if coverage.covers(strong, weak, version))
            assert index.first_covering(weak) == next(covering, None)


@settings(deadline=None)
@given(RANGES, RANGES)
def test_ranges_cover_their_subsets(strong, weak):
    strong_set, weak_set = ({value for first, last in ranges for value in range(first, last + 1)} for ranges in (strong, weak))
    assert coverage._values(strong, (), 15).covers(coverage._values(weak, (), 15)) == (weak_set <= strong_set)
