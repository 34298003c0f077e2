# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Find the address and port conditions of ACL rules that evaluate to nothing.

LXD writes "any" as an empty string, so a module treats that as an omitted option. Only the controller can tell it from the result of a
template, or an option without a value from an omitted one. It passes those as empty lists, which the modules reject.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator, Mapping
from functools import cached_property
from typing import Any

from jinja2 import Undefined

from ...module_utils.model.spelling import fold

CONDITIONS = ("source", "destination", "source_port", "destination_port")
# The variables, modules and module options whose values can contain rules.
VARIABLES = ("ovn_network_acls", "ovn_extra")
MODULES = ("network_acl", "networks")
OPTIONS = ("ingress", "egress", "network_acls")
# A condition as a key of a dictionary that a template builds, unless its value is a literal empty string.
BUILT_CONDITION = re.compile(rf"""(?<![\w.])({"|".join(CONDITIONS)})['"]?\s*[:=](?!=|\s*(?:''|"")\s*(?:[,)}}\n]|$))""")
# These hold the variables of other hosts or all variables, and are never the source of a rule by name.
NOT_FOLLOWED = frozenset({"hostvars", "vars", "groups", "ansible_facts"})

# The literal strings of rules: for each combination of option names, the combinations of their values.
Literals = dict[tuple[str, ...], set[tuple[str, ...]]]


class RuleSource:
    """Input before templating, with the `variables` that its templates can reference. `evaluate` returns the value of a template."""

    def __init__(self, written: Any, variables: Mapping[str, Any], evaluate: Callable[[str], Any]) -> None:
        self._written, self._variables, self._evaluate = written, variables, evaluate

    def mark_empty(self, evaluated: Any) -> None:
        """In the rules of the `evaluated` input, replace each condition that is empty by accident with an empty list."""
        for rule in _rules(evaluated):
            for key in _conditions(rule):
                if _is_blank(rule[key]) and (rule[key] != "" or self._is_computed(rule, key)):
                    rule[key] = []

    def _is_computed(self, rule: Mapping[str, Any], key: str) -> bool:
        """Return whether an empty string in an evaluated rule comes from a template."""
        if fold(key) in self._built:
            return True
        strings = {name: value for name, value in rule.items() if isinstance(value, str)}
        candidates = self._blank_templates.get(key, {})
        return any(tuple(map(strings.get, names)) in values for names, values in candidates.items())

    @cached_property
    def _sources(self) -> list[Any]:
        """The input, and each variable that its templates name directly or indirectly."""
        sources, seen = [self._written], set(NOT_FOLLOWED)
        for source in sources:
            names = {name for template in _templates(source) for name in re.findall(r"\w+", template)} - seen
            seen |= names
            sources.extend(self._variables[name] for name in names if name in self._variables)
        return sources

    @cached_property
    def _built(self) -> set[str]:
        return {name for template in _templates(self._sources) for name in BUILT_CONDITION.findall(template)}

    @cached_property
    def _blank_templates(self) -> dict[str, Literals]:
        """By condition, the written rules in which it is a template without a result. Their literal strings identify them."""
        found: dict[str, Literals] = {}
        for rule in _rules(self._sources):
            literals = {name: value for name, value in rule.items() if isinstance(value, str) and not _is_template(value)}
            for key in _conditions(rule):
                if _is_template(rule[key]) and self._has_no_result(rule[key]):
                    found.setdefault(key, {}).setdefault(tuple(literals), set()).add(tuple(literals.values()))
        return found

    def _has_no_result(self, template: str) -> bool:
        result = self._evaluate(template)
        return isinstance(result, Undefined) or _is_blank(result)


def _rules(value: Any) -> Iterator[dict[str, Any]]:
    """Yield the ACL rules at any depth."""
    if isinstance(value, dict) and "action" in map(fold, value):
        yield value
    if isinstance(value, (dict, list)):
        for item in value.values() if isinstance(value, dict) else value:
            yield from _rules(item)


def _conditions(rule: Mapping[str, Any]) -> list[str]:
    return [key for key in rule if fold(key) in CONDITIONS]


def _templates(value: Any) -> Iterator[str]:
    if _is_template(value):
        yield value
    elif isinstance(value, (dict, list)):
        for item in value.values() if isinstance(value, dict) else value:
            yield from _templates(item)


def _is_template(value: Any) -> bool:
    return isinstance(value, str) and ("{{" in value or "{%" in value)


def _is_blank(value: Any) -> bool:
    return value is None or isinstance(value, str) and not value.strip()
