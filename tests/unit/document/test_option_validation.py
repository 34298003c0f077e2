# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Resources of a network configuration are accepted, converted and rejected like module options, on every validation path."""

from __future__ import annotations

import random
from copy import deepcopy

import pytest
from ansible.module_utils.common.arg_spec import ArgumentSpecValidator

from ansible_collections.overlay.ovn.plugins.module_utils.arguments import STATE, merge
from ansible_collections.overlay.ovn.plugins.module_utils.tasks.options.checked import Checker
from ansible_collections.overlay.ovn.plugins.module_utils.tasks.options.entries import ENTRIES

from ...support.long import rounds, run_seed

VALUES = [
    "x",
    "",
    "5",
    "yes",
    "present",
    "allow",
    "a,b",
    5,
    0,
    -1,
    1.5,
    True,
    False,
    None,
    [],
    ["a", "b"],
    ["a", 1],
    [None],
    {},
    {"a": 1},
    [{"action": "allow"}],
    [{"action": "allow", "protocol": "tcp"}],
    [{"listen_address": "10.0.0.1"}],
    ("a", "b"),
]
RIGHT = {"str": ["x", "10.0.0.1"], "bool": [True, False], "int": [0, 7], "list": [["a"], []], "dict": [{"a": "b"}]}


def entry(chance: random.Random, options: dict) -> dict:
    """Generate options with values that mostly have the right type. Sometimes one is unknown, or a required one is missing."""
    names = [name for name, spec in options.items() if chance.random() < (0.95 if spec.get("required") else 0.3)]
    found = {
        name: chance.choice(options[name].get("choices") or RIGHT[options[name]["type"]] if chance.random() < 0.95 else VALUES)
        for name in names
    }
    return {**found, **({"nothing_like_it": "x"} if chance.random() < 0.05 else {})}


@pytest.mark.parametrize("kind", ENTRIES)
def test_validation_agrees_with_ansible(kind):
    chance, options = random.Random(f"{kind}{run_seed() or ''}"), merge(ENTRIES[kind], STATE)
    checker, plain = Checker(options), 0
    for dummy in range(rounds(500, 50_000)):
        given = entry(chance, options)
        before = deepcopy(given)
        expected = ArgumentSpecValidator(options).validate(given)
        found, wrong = checker.check(given)
        assert wrong == expected.error_messages and given == before
        if not wrong:
            assert found == expected.validated_parameters
            assert all(type(found[name]) is type(value) for name, value in expected.validated_parameters.items())
            plain += 1
    assert plain > 50, "hardly an entry was right: this shows nothing"
