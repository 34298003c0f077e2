# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Convert user input to its canonical form, guided by an argument specification.

All modules and roles read their input through this file. Modules do so before Ansible's own argument validation, which then adds
defaults and checks the rules between options.

Strings in low-level options are OVSDB values, in which whitespace and the empty string can be significant. They are therefore only
trimmed, or treated as unset, in LXD-style resources: networks, uplinks, NICs, ACLs and so on.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping
from dataclasses import replace
from datetime import date
from typing import Any

from ansible.module_utils.common.validation import check_type_bool, check_type_dict, check_type_int

from ..errors import Fault, InvalidInput, path_to
from ..model.spelling import canonical_choice, canonical_mac, fold, similar_options
from ..model.values import EMPTY_NUMBER
from ..model.vlans import TRUNK_REMEDY
from .lxd_keys import convert_values, is_read_only, unsupported_error

Spec = Mapping[str, Any]

# Size limits. Lengths are in characters.
MAX_NAME = 1024
MAX_DESCRIPTION = 64 * 1024
MAX_STRING = 4 * 1024 * 1024
MAX_ITEMS = 1_000_000
MAX_DEPTH = 32
# Validation stops after this many errors.
MAX_ERRORS = 1000
# An error lists the supported options up to this length. For a larger resource, it names the module that documents a typical option.
MAX_LISTED = 200
DOCUMENTED_BY = {"ipv4_nat": "network", "security_promiscuous": "network_nic"}

NAMES = frozenset(
    {"name", "base_name", "instance", "instance_id", "id", "owner", "system_id", "requested_chassis", "migrate_to", "chassis"}
)
DESCRIPTIONS = frozenset({"description", "backup_comment", "user"})
MAC_SUFFIXES = ("hwaddr", "mac")
# Options in which whitespace and empty values are always significant.
VERBATIM = frozenset({"owner", "system_id_file"})
# Options outside LXD-style resources whose values cannot begin or end with whitespace.
TRIMMED = re.compile(
    r"\w+_(connection|ip)|dns_(nameservers|contact)|address|remotes?|parent|guest_name|integration_bridge|from|to|target_(site|network)"
)
# Options that take the keywords none or auto in place of an address.
ADDRESS_OR_KEYWORD = frozenset({"ipv4_address", "ipv6_address", "ipv4_dhcp_gateway", "ipv4_gateway", "ipv6_gateway"})
CONVERTERS: dict[str, tuple[Callable[[Any], Any], str]] = {
    "bool": (check_type_bool, "true or false"),
    "int": (check_type_int, "an integer"),
    "dict": (check_type_dict, "a dictionary"),
}
# Values of other types, such as encrypted strings and undefined variables on the controller, are passed on unchanged.
PLAIN = (str, int, float, list, tuple, dict, type(None))
# What ansible-core before 2.19 leaves in a variable for "{{ omit }}".
OMIT = "__omit_place_holder__"


def normalize(spec: Spec, params: Mapping[str, Any], path: str = "") -> dict[str, Any]:
    """Return the canonical form of a module's parameters. Raises InvalidInput with every error found."""
    normalizer = Normalizer()
    result = normalizer.options(spec, params, path)
    if normalizer.faults:
        raise InvalidInput(normalizer.faults)
    return result


class Normalizer:
    """Normalizes values without modifying the originals, and collects validation errors in `faults`."""

    def __init__(self) -> None:
        self.faults: list[Fault] = []
        self._deleting = False

    def options(self, spec: Spec, given: Mapping[str, Any], path: str, resource: bool = False) -> dict[str, Any]:
        """Return a dictionary of options with canonical keys and values. `resource` is true inside an LXD-style resource."""
        first_fault, was_deleting = len(self.faults), self._deleting
        resource = resource or _is_resource(spec)
        if not all(key in spec for key in given):
            given = self._canonical_keys(spec, given, path)
        self._deleting = was_deleting or isinstance(state := given.get("state"), str) and fold(state) == "absent"
        result: dict[str, Any] = {}
        for name, value in given.items():
            option = spec.get(name, {"type": "raw"})
            if _is_empty_condition(spec, name, value):
                result[name] = {"list": [], "int": EMPTY_NUMBER, "str": ""}[option["type"]]
            elif not _is_unset(name, option, value, resource):
                result[name] = self.value(name, option, value, path_to(path, name), resource)
        self._deleting = was_deleting
        if resource:
            convert_values(spec, result)
        if path:  # Top-level options can have fallbacks, so Ansible checks whether they are missing.
            for name, option in spec.items():
                if "required" in option and option["required"] and name not in result:
                    self._error(path_to(path, name), "is required.")
            if len(self.faults) > first_fault and (label := _label(result)):
                self.faults[first_fault:] = [replace(fault, about=label) for fault in self.faults[first_fault:]]
        return result

    def value(self, name: str, option: Spec, value: Any, path: str, resource: bool = False) -> Any:
        """Return the canonical form of the value of the option `name`."""
        kind = option.get("type", "str")
        if value is None:
            if option.get("required") and (resource or kind != "str"):
                self._error(path, "is empty. Set a value" + (", or [] for an empty list." if kind == "list" else "."))
            return value
        if kind == "str" and isinstance(value, date):
            value = str(value)
        if not isinstance(value, PLAIN):
            return value
        if kind == "list":
            return self._list(name, option, value, path, resource)
        if isinstance(value, str) and not self._fits(name, value, path):
            return value
        if "choices" in option and kind == "str":
            return self._choice(option["choices"], value, path)
        if kind == "str" and isinstance(value, (str, int, float)):
            return self._string(name, value, path, resource)
        return self._converted(name, option, value, path, resource)

    def _converted(self, name: str, option: Spec, value: Any, path: str, resource: bool) -> Any:
        kind = option.get("type")
        if kind == "str" and resource and name not in DESCRIPTIONS:
            self._error(path, f"must be a single string, got {_describe(value)}.")
        if kind in CONVERTERS:
            convert, expected = CONVERTERS[kind]
            try:
                # Ansible accepts a boolean as an integer, but a stored configuration must have a number.
                value = int(convert(value)) if resource and kind == "int" else convert(value)
            except (TypeError, ValueError, OverflowError):
                self._error(path, f"must be {expected}, got {_describe(value)}.")
                return value
        if kind == "dict" and name == "uplinks" and _has_bgp_peers(value):
            # Rejected here, before Ansible logs the module's arguments and the passwords in them.
            self._error(
                path_to(path, "bgp_peers"), "modules do not accept BGP peers. Set them in ovn_uplinks for the role overlay.ovn.bgp."
            )
            return value
        if kind == "dict" and "options" in option:
            return self.options(option["options"], value, path, resource)
        if isinstance(value, (dict, list)):
            self._check_size(name if name in DESCRIPTIONS else "", value, path, 0)
        return value

    def _canonical_keys(self, spec: Spec, given: Mapping[str, Any], path: str) -> dict[str, Any]:
        """Rename keys such as ipv4.nat to their options, and unpack LXD's config dictionary and user.* keys."""
        known = {*spec, *(alias for option in spec.values() for alias in option.get("aliases", ()))}
        result: dict[str, Any] = {}
        user = {}
        for key, value in _configured_items(spec, given):
            if _is_resource(spec) and str(key).startswith("user."):
                user[key.partition(".")[2]] = value
                continue
            name = _option_name(spec, known, key, path)
            if name not in known and not _is_internal(name, path):
                self._error(path_to(path, key), unsupported_error(spec, name) or _unknown_option(name, known))
                continue
            first = result.setdefault(name, value)
            if first is not value and first != value:
                self._error(path_to(path, key), f"{name} is set twice, with different values. Remove one of them.")
        if user:
            self._merge_user_keys(result, user, path)
        return result

    def _merge_user_keys(self, options: dict[str, Any], user: dict[str, Any], path: str) -> None:
        """Add the values of the user.* keys to the option user."""
        others = options.get("user") or {}
        if isinstance(others, dict) and not any(others.get(key, value) != value for key, value in user.items()):
            options["user"] = {**others, **user}
            return
        self._error(
            path_to(path, "user"),
            "the user dictionary conflicts with the separate user.* keys. Use either the user dictionary or user.* keys.",
        )

    def _list(self, name: str, option: Spec, value: Any, path: str, resource: bool) -> Any:
        element = {"type": option.get("elements", "raw"), **{key: option[key] for key in ("options", "choices") if key in option}}
        if isinstance(value, str):
            if not self._fits("", value, path):
                return value
            parts = value.split(",")
            if not any(part.strip() for part in parts):
                # An empty list would delete existing members, so it has to be explicit.
                if element["type"] != "str":
                    self._error(path, "the value is an empty string. Set a value, or use [] for an empty list.")
                    return value
            elif len(parts) > 1:
                parts = [part.strip() for part in parts if part.strip()]
            value = parts
        elif isinstance(value, (int, float)):
            value = [value]
        elif isinstance(value, dict):
            self._error(path, "the value must be a list, got a dictionary. Begin each item with a dash.")
            return value
        if not self._fits(name, value, path):
            return value
        if element["type"] != "str" or resource and name.startswith(("ipv4_", "ipv6_", "dns_", "vlan_")):
            element["required"] = True
        items = map(_pool_member, value) if resource and name == "instances" else value
        return [self.value(name, element, item, f"{path}[{index}]", resource) for index, item in enumerate(items)]

    def _choice(self, choices: list[str], value: Any, path: str) -> Any:
        if value not in choices:
            value = canonical_choice(value, choices)
            if value not in choices:
                self._error(path, f"must be one of {', '.join(choice or repr(choice) for choice in choices)}, got {_describe(value)}.")
        return value

    def _string(self, name: str, value: str | float, path: str, resource: bool) -> str:
        text = value if isinstance(value, str) else str(value)
        if name.endswith(MAC_SUFFIXES):
            if isinstance(value, (int, float)) and not isinstance(value, bool):
                self._error(path, f"YAML read this MAC address as the number {value}. Put it in quotes, for example '52:54:00:12:34:56'.")
            mac = canonical_mac(text)
            # Letter case is kept, because stored configurations have it and would otherwise be reported as changed.
            return mac if mac and mac != text.lower() else text
        if resource and name in ADDRESS_OR_KEYWORD and (value is False or text.strip().lower() in ("none", "auto")):
            return "none" if value is False else text.strip().lower()
        trimmed = text.strip()
        if trimmed == text or name in VERBATIM or name in DESCRIPTIONS:
            return text
        return trimmed if resource or TRIMMED.fullmatch(name) else text

    def _fits(self, name: str, value: Any, path: str) -> bool:
        """Return whether a string, list or dictionary is within its size limit, and record an error if it is not."""
        if len(value) <= MAX_NAME:
            return True
        if not isinstance(value, str):
            limit, unit = MAX_ITEMS, "items"
        elif self._deleting:  # A resource that is already stored with a longer name can still be deleted.
            limit, unit = MAX_STRING, "characters"
        else:
            limit, unit = MAX_NAME if name in NAMES else MAX_DESCRIPTION if name in DESCRIPTIONS else MAX_STRING, "characters"
        if len(value) > limit:
            self._error(path, f"the value has {len(value)} {unit}, but the limit is {limit}.")
        return len(value) <= limit

    def _check_size(self, name: str, value: dict[Any, Any] | list[Any], path: str, depth: int) -> None:
        """Apply the size limits to data that has no argument specification."""
        if depth > MAX_DEPTH:
            self._error(path, f"the value is nested more than {MAX_DEPTH} levels deep.")
        elif self._fits(name, value, path):
            for key, item in value.items() if isinstance(value, dict) else enumerate(value):
                if isinstance(item, (dict, list)) or isinstance(item, str) and len(item) > MAX_NAME:
                    where = path_to(path, key) if isinstance(value, dict) else f"{path}[{key}]"
                    if isinstance(item, str):
                        self._fits(name, item, where)
                    else:
                        self._check_size(name, item, where, depth + 1)

    def _error(self, path: str, message: str) -> None:
        self.faults.append(Fault(path, message))
        if len(self.faults) >= MAX_ERRORS:
            raise InvalidInput(self.faults)


def _group_tunnel_keys(items: list[tuple[str, Any]]) -> list[tuple[str, Any]]:
    """Replace keys of the form tunnel.NAME.KEY with the list tunnels."""
    tunnels: dict[str, dict[str, Any]] = {}
    others = []
    for key, value in items:
        if match := re.fullmatch(r"tunnel\.([^.]+)\.([^.]+)", str(key)):
            tunnels.setdefault(match[1], {"name": match[1]})[match[2]] = value
        else:
            others.append((key, value))
    return [*others, ("tunnels", list(tunnels.values()))] if tunnels else items


def _is_resource(spec: Spec) -> bool:
    """Return whether a specification describes an LXD-style resource. Only these have LXD's user dictionary."""
    return "user" in spec and spec["user"].get("type") == "dict"


def _has_bgp_peers(uplink: Mapping[str, Any]) -> bool:
    config = uplink.get("config")
    return any(fold(key).startswith("bgp_peer") for key in (*uplink, *(config if isinstance(config, dict) else ())))


def _pool_member(item: Any) -> Any:
    """Expand a plain name. Ansible reads strings in JSON or key=value form as dictionaries."""
    is_name = isinstance(item, (str, int)) and not isinstance(item, bool) and "=" not in str(item) and not str(item).startswith("{")
    return {"name": item} if is_name else item


def _is_empty_condition(spec: Spec, name: str, value: Any) -> bool:
    """Return whether a condition of an ACL rule is null or blank. The compiler rejects it, so that a deletion or an undo still works."""
    is_condition = "icmp_code" in spec and name in spec and name not in ("action", "state", "description")
    return is_condition and (value is None or isinstance(value, str) and not value.strip())


def _is_unset(name: str, option: Spec, value: Any, resource: bool) -> bool:
    """Return whether a value means the same as omitting its option."""
    if value is not None:
        if not isinstance(value, str):
            return False
        if value.strip():
            return value.startswith(OMIT)
    kind = option.get("type", "str")
    if option.get("required") or name in VERBATIM or kind == "raw":
        return False
    if value is None:
        # An explicit null overrides an environment variable, and counts as set in rules such as required_if.
        return "default" in option or "choices" in option or resource and "fallback" not in option
    if "choices" in option:
        return "" not in option["choices"]
    return kind in CONVERTERS or resource and "fallback" not in option


def _configured_items(spec: Spec, given: Mapping[str, Any]) -> list[tuple[str, Any]]:
    """Return the keys and values, with those of LXD's config dictionary and without its read-only fields."""
    items = list(given.items())
    if _is_resource(spec) and isinstance(given.get("config"), dict):
        items = [(key, value) for key, value in items if key != "config"]
        items += given["config"].items()
    if _is_resource(spec) or "listen_port" in spec:
        items = [(key, value) for key, value in items if not is_read_only(spec, given, key)]
    return _group_tunnel_keys(items) if "tunnels" in spec else items


def _option_name(spec: Spec, known: set[str], key: str, path: str) -> str:
    """Return the option that a key spells."""
    name = key if key in known or _is_internal(key, path) else fold(key)
    if name == "attached" and "connected" in spec:  # Incus's key for a NIC
        return "enabled"
    return name


def _is_internal(key: object, path: str) -> bool:
    """Return whether a key is one that Ansible adds to the parameters of a module."""
    return not path and str(key).startswith("_ansible_")


def _unknown_option(name: str, known: set[str]) -> str:
    if name == "vlan_tagged" and known & {"provider", "security_promiscuous"}:
        return f"unknown option of a network or NIC. {TRUNK_REMEDY}"
    if similar := similar_options(name, known):
        return f"unknown option. Did you mean {' or '.join(similar)}?"
    if len(listed := ", ".join(sorted(known))) <= MAX_LISTED:
        return f"unknown option. Remove it, or use one of {listed}."
    module = next((f" overlay.ovn.{each}" for option, each in DOCUMENTED_BY.items() if option in known), "")
    return f"unknown option. Remove it, or look up the supported options with ansible-doc{module}."


def _label(entry: Mapping[str, Any]) -> str:
    """Return the name that identifies a list item in error messages, or an empty string."""
    return next((entry[key] for key in ("instance", "name", "listen_address") if isinstance(entry.get(key), str)), "")


def _describe(value: Any) -> str:
    return "a dictionary" if isinstance(value, dict) else "a list" if isinstance(value, (list, tuple)) else repr(value)
