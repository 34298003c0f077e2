# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reading ovn_serial from the variables of the chassis."""

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.errors import InvalidInput
from ansible_collections.overlay.ovn.plugins.plugin_utils.plan.batches import batch_sizes

from ....support.planning import Inventory


def sizes(*values):
    return batch_sizes(Inventory({f"h{number}": {"ovn_serial": value} for number, value in enumerate(values)}).site())


@pytest.mark.parametrize(
    ("values", "expected"),
    [
        ((None, ""), []),
        ((None, 2), ["2"]),
        ((2.5,), ["2"]),
        (([1, "50%"],), ["1", "50%"]),
        (("[1, 2]",), ["1", "2"]),
        ((0, 3, "50%", 10), ["50%"]),
    ],
)
def test_the_smallest_value_applies(values, expected):
    assert sizes(*values) == expected


@pytest.mark.parametrize("value", ["half", True, "%"])
def test_an_invalid_size_is_rejected(value):
    with pytest.raises(InvalidInput, match="ovn_serial"):
        sizes(value)
