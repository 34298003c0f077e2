# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Normalize role variables with the same rules as module options, and detect misspelt variable names.

Ansible validates a role's arguments before the role's first task and discards the converted values. The resource lists
(ovn_networks, ovn_instances and so on) are therefore declared as raw, and the roles read them through resource_list().
"""

from __future__ import annotations

import difflib
import re
from collections.abc import Iterable, Iterator, Mapping
from functools import cache, partial
from pathlib import Path
from typing import Any

from ansible.module_utils.common.arg_spec import ArgumentSpecValidator
from ansible.module_utils.common.yaml import yaml_load

from ansible_collections.overlay.ovn.plugins.module_utils.errors import Fault, InvalidInput
from ansible_collections.overlay.ovn.plugins.module_utils.input.normalize import Normalizer, Spec, normalize
from ansible_collections.overlay.ovn.plugins.plugin_utils.inventory.booleans import to_bool
from ansible_collections.overlay.ovn.plugins.plugin_utils.inventory.lists import LISTS

from ..runtime.feature_classes import feature_classes
from .playbook_variables import PLAYBOOK_BOOLEANS, PLAYBOOK_VARIABLES, PROVIDED_VARIABLES
from .removed_variables import REMOVED

ROOT = Path(__file__).parents[3]
PREFIX = "ovn_"
# The role whose argument specification describes the items of each list. The other lists take the options of their modules.
DECLARED_BY = {
    "ovn_uplinks": "uplink",
    "ovn_networks": "network",
    "ovn_instances": "instance_nic",
    "ovn_expectations": "network",
    "ovn_container_pools": "containers",
}
# A playbook may pass the same ovn_networks to the instance_nic role and to the networks module, which also has these options.
GATEWAY_OPTIONS = {name: {"type": "list", "elements": "str"} for name in ("chassis", "chassis_absent")}
# Setting one of these variables to its documented default is not the same as leaving it unset.
UNSET_HAS_MEANING = ("ovn_ipsec", "ovn_state", "ovn_tls")


@cache
def entry_points(role: str) -> dict[str, Spec]:
    """Return the argument specification of each entry point of a role."""
    return yaml_load((ROOT / "roles" / role / "meta" / "argument_specs.yml").read_text(encoding="utf-8"))["argument_specs"]


@cache
def _role_variables(role: str) -> dict[str, Spec]:
    return {name: option for entry in reversed(entry_points(role).values()) for name, option in entry.get("options", {}).items()}


@cache
def declared_variables() -> dict[str, Spec]:
    """Return the argument specification of every variable that a role declares."""
    roles = sorted(path.parts[-3] for path in ROOT.glob("roles/*/meta/argument_specs.yml"))
    return {name: option for role in roles for name, option in _role_variables(role).items()}


@cache
def known_names() -> frozenset[str]:
    """Return the name of every variable that users can set."""
    return PLAYBOOK_VARIABLES.union(declared_variables())


@cache
def defaulted_names() -> frozenset[str]:
    """Return the settings that task files read with Jinja's default filter, which also hides a template that fails."""
    sources = (path.read_text(encoding="utf-8") for pattern in ("roles/*/tasks/*.yml", "playbooks/*.yml") for path in ROOT.glob(pattern))
    return frozenset(
        name for source in sources for name in re.findall(r"\b(ovn_(?!awx_)\w+) (?:\| default|is (?:not )?defined)", source)
    ) - set(LISTS)


def item_options(variable: str) -> Spec:
    """Return the argument specification of the items of a resource list."""
    if variable in DECLARED_BY:
        options = _role_variables(DECLARED_BY[variable])[variable]["options"]
        return {**GATEWAY_OPTIONS, **options} if variable == "ovn_networks" else options
    # Imported on demand: every task runs in a new process, and few tasks need these.
    from ansible_collections.overlay.ovn.plugins.module_utils.tasks.options.entries import DOCUMENT

    return DOCUMENT[variable.removeprefix(PREFIX)]["options"]


class _InstanceNormalizer(Normalizer):
    """Normalizes the option host to a string, or to a list of at least two different hosts."""

    def value(self, name: str, option: Spec, value: Any, path: str, resource: bool = False) -> Any:
        if name != "host":
            return super().value(name, option, value, path, resource)
        single = partial(super().value, name, {**option, "type": "str"}, resource=resource)
        if not isinstance(value, (list, tuple)):
            return single(value, path)
        hosts = list(dict.fromkeys(str(single(each, f"{path}[{index}]")) for index, each in enumerate(value)))
        return hosts if len(hosts) > 1 else single(next(iter(hosts), None), path)


def resource_list(value: Any, variable: str) -> tuple[list[Any], list[Fault]]:
    """Return the canonical form of a resource list such as ovn_networks, and its validation errors."""
    if value is None or value in ("", []):
        return [], []
    if variable == "ovn_uplinks" and isinstance(value, list):
        for feature in feature_classes():
            value = [feature.core_uplink(uplink) for uplink in value]
    normalizer = _InstanceNormalizer() if variable == "ovn_instances" else Normalizer()
    option = {"type": "list", "elements": "dict", "options": item_options(variable)}
    try:
        return normalizer.value(variable, option, value, variable, resource=True), normalizer.faults
    except InvalidInput as exc:
        return value, exc.faults


def corrected_settings(variables: Mapping[str, Any]) -> dict[str, Any]:
    """Return canonical values for the settings that the roles cannot use as they are written, such as `ovn_wait: HV`.

    `variables` are a host's variables before templating. Templates are skipped, because they can depend on facts gathered later.
    """
    corrected = {}
    for name, option in declared_variables().items():
        if name in LISTS or name not in variables or not _is_literal(value := variables[name]):
            continue
        normalizer = Normalizer()
        canonical = normalizer.options({name: option}, {name: value}, "").get(name)
        if canonical is None:
            canonical = _empty_value(name, option)
        if normalizer.faults or canonical is None or canonical == value:
            continue
        unusable = value is None or name.endswith("_host") or not _is_valid(option, value)
        if unusable and _is_valid(option, canonical):
            corrected[name] = canonical
    return corrected


def boolean_errors(variables: Mapping[str, Any]) -> Iterator[str]:
    """Yield a message for each boolean variable with an invalid value. `variables` are a host's variables before templating."""
    for name in (*(name for name, option in declared_variables().items() if option.get("type") == "bool"), *PLAYBOOK_BOOLEANS):
        if _is_literal(value := variables.get(name)):
            try:
                to_bool(value, name)
            except InvalidInput as exc:
                yield exc.reason


def setting_faults(name: str, value: Any) -> list[Fault]:
    """Validate a variable against the argument specification of its role."""
    if messages := list(boolean_errors({name: value})):
        return [Fault("", message) for message in messages]
    if value is None or name not in declared_variables():
        return []
    return argument_faults(name, declared_variables()[name], value)


def argument_faults(name: str, option: Spec, value: Any) -> list[Fault]:
    """Return the errors of a variable if Ansible's validation of role arguments rejects it."""
    spec = {name: option}
    if messages := ArgumentSpecValidator(spec).validate({name: value}).error_messages:
        try:
            normalize(spec, {name: value})
        except InvalidInput as exc:
            return exc.faults
    return [Fault(name, message) for message in messages]


def invalid_settings(hosts: Mapping[str, Mapping[str, Any]]) -> Iterator[str]:
    """Describe the literal settings that a role rejects if it runs. `hosts` has the variables of each host before templating."""
    distinct = {
        (name, id(own[name])): host
        for host, own in reversed(list(hosts.items()))
        for name in declared_variables()
        if name in own and name not in LISTS
    }
    for (name, _id), host in distinct.items():
        if _is_literal(value := hosts[host][name]) and (faults := setting_faults(name, value)) and not corrected_settings({name: value}):
            yield from (f"{fault} A role that uses this variable fails on {host}." for fault in faults)


def _empty_value(name: str, option: Spec) -> Any:
    """Return the value that has the same effect as leaving a variable unset, or None if there is none."""
    if name in UNSET_HAS_MEANING:
        return None
    return option.get("default", [] if option.get("elements") == "dict" else None)


def _is_literal(value: Any) -> bool:
    if isinstance(value, (dict, list)):
        return all(map(_is_literal, value.values() if isinstance(value, dict) else value))
    if isinstance(value, str):
        return "{{" not in value and "{%" not in value
    return value is None or isinstance(value, (int, float))


def _is_valid(option: Spec, value: Any) -> bool:
    return not ArgumentSpecValidator({"value": option}).validate({"value": value}).error_messages


def variable_warnings(variables: Mapping[str, Any], other_names: Iterable[str] = ()) -> Iterator[str]:
    """Yield a warning for each misspelt or empty ovn_* variable. `variables` are a host's variables before templating."""
    for name in sorted(name for name in {*variables, *other_names} if str(name).lower().startswith(PREFIX)):
        if option := declared_variables().get(name):
            if variables.get(name, "") is None and option.get("type") != "raw" and _empty_value(name, option) is None:
                yield f"The variable {name} is defined but has no value. Set a value, or remove the variable to use the default."
        # A variable that the similar one refers to is the user's own, as in ovn_networks: "{{ ovn_networks_a + ovn_networks_b }}".
        elif (similar := similar_name(name)) and name not in repr(variables.get(similar)):
            yield f"overlay.ovn does not use the variable {name}. Did you mean {similar}?"


@cache
def similar_name(name: str) -> str | None:
    """Return the known variable that an unknown name is probably a misspelling of, or None."""
    # Users often name a variable of their own after an inventory group.
    if name in PROVIDED_VARIABLES or name in REMOVED or not known_names().isdisjoint((name, f"{name}_group")):
        return None
    word = name[len(PREFIX) :].lower()
    candidates = sorted(known.removeprefix(PREFIX) for known in known_names())
    # A missing prefix and swapped letters in a short name both give a low similarity score.
    similar = [
        each for each in candidates if each in (f"network_{word}", f"network_{word}s", f"central_{word}") or sorted(each) == sorted(word)
    ]
    switch = re.sub(r"^(enable|use)_|_enabled?$", "", word)
    similar = similar or [each for each in candidates if each == switch]
    similar = similar or difflib.get_close_matches(word, candidates, 1, 0.75 if len(word) <= 5 else 0.85)
    return PREFIX + similar[0] if similar else None
