# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Find the variables whose values a template inserts into its result. Those that only decide a condition are not among them."""

from __future__ import annotations

from collections.abc import Iterator
from functools import cache
from typing import NamedTuple

from jinja2 import Environment, TemplateSyntaxError, nodes

# The filters whose result contains their input, and those whose result can also contain their first argument.
PASSING = frozenset(
    {
        "flatten",
        "first",
        "int",
        "join",
        "last",
        "list",
        "lower",
        "mandatory",
        "rejectattr",
        "selectattr",
        "sort",
        "string",
        "trim",
        "unique",
        "upper",
    }
)
MERGING = frozenset({"combine", "d", "default", "union"})


class Reference(NamedTuple):
    """A variable, and the keys that select a part of it. None is a key that the template computes."""

    name: str
    steps: tuple[str | None, ...] = ()


@cache
def references(template: str) -> frozenset[Reference]:
    """Return the inserted variables of a template. An invalid template has none."""
    try:
        parsed = Environment().parse(template)
    except TemplateSyntaxError:
        return frozenset()
    assigned = {each.name for each in parsed.find_all(nodes.Name) if each.ctx != "load"}
    found = (each for output in parsed.find_all(nodes.Output) for node in output.nodes for each in _inserted(node))
    return frozenset(each for each in found if each.name not in assigned)


def _inserted(node: nodes.Node | None) -> Iterator[Reference]:
    if isinstance(node, nodes.Name):
        yield Reference(node.name)
    elif isinstance(node, nodes.Getattr):
        yield from (Reference(each.name, (*each.steps, node.attr)) for each in _inserted(node.node))
    elif isinstance(node, nodes.Getitem):
        key = str(node.arg.value) if isinstance(node.arg, nodes.Const) else None
        yield from (Reference(each.name, (*each.steps, key)) for each in _inserted(node.node))
    else:
        yield from (each for operand in _operands(node) for each in _inserted(operand))


def _operands(node: nodes.Node | None) -> list[nodes.Node | None]:
    """Return the parts of an expression whose values can become part of its result."""
    if isinstance(node, nodes.Filter):
        name = node.name.removeprefix("ansible.builtin.")
        return [node.node, *node.args[:1]] if name in MERGING else [node.node] if name in PASSING else []
    if isinstance(node, nodes.CondExpr):
        return [node.expr1, node.expr2]
    return list(node.iter_child_nodes()) if isinstance(node, (nodes.Add, nodes.Concat, nodes.List, nodes.Or)) else []
