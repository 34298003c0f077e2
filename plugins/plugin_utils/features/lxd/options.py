# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Convert LXD configuration keys to options, guided by argument specifications, and collect the keys that have no option."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any

from ansible_collections.overlay.ovn.plugins.module_utils.features.lxd.client import Json
from ansible_collections.overlay.ovn.plugins.module_utils.input.lxd_keys import convert_values, is_read_only
from ansible_collections.overlay.ovn.plugins.module_utils.input.normalize import Normalizer, Spec

# Keys of the form PREFIX.NAME.KEY, by the list option that replaces them.
NAMED_GROUPS = {"tunnels": "tunnel.", "bgp_peers": "bgp.peers.", "peers": "peers."}


@dataclass
class Mapper:
    """Maps resources one by one. `unmapped` names each omitted key with the reason, but never its value, which can be a secret."""

    unmapped: list[dict[str, str]] = field(default_factory=list)

    def skip(self, resource: str, key: str, reason: str) -> None:
        self.unmapped.append({"resource": resource, "key": key, "reason": reason})

    def options(self, resource: str, spec: Spec, given: Mapping[str, Any], path: str = "") -> Json:
        """Return the options for an API resource, whose keys are at the top level or in `config`."""
        keys = {
            key: value
            for key, value in given.items()
            if key != "config" and (key in spec or key != "id" and not is_read_only(spec, given, key))
        }
        result: Json = {}
        for key, value in _grouped(spec, keys | (given.get("config") or {})).items():
            name = key.replace(".", "_")
            if value in ("", None, [], {}):
                continue
            if key.startswith("user.") and "user" in spec:
                result.setdefault("user", {})[key.removeprefix("user.")] = value
            elif name not in spec:
                self.skip(resource, path + key, "the collection has no equivalent option")
            elif "options" in spec[name] and isinstance(value, list):
                result[name] = [
                    self.options(resource, spec[name]["options"], item, f"{path}{key}[{index}].") for index, item in enumerate(value)
                ]
            else:
                normalizer = Normalizer()
                converted = normalizer.value(name, spec[name], value, name, resource=True)
                if normalizer.faults:
                    self.skip(resource, path + key, f"the option {name} does not accept the value")
                else:
                    result[name] = converted
        convert_values(spec, result)
        return result


def split(text: str | None) -> list[str]:
    """Return the items of a comma-separated value."""
    return [part.strip() for part in (text or "").split(",") if part.strip()]


def without(given: Mapping[str, Any], *keys: str) -> Json:
    return {key: value for key, value in given.items() if key not in keys}


def _grouped(spec: Spec, keys: Json) -> Json:
    """Replace keys such as bgp.peers.NAME.address with a list of dictionaries."""
    for option, prefix in NAMED_GROUPS.items():
        if option in spec:
            groups: dict[str, Json] = {}
            for key in [key for key in keys if key.startswith(prefix)]:
                name, _dot, setting = key.removeprefix(prefix).partition(".")
                groups.setdefault(name, {"name": name})[setting] = keys.pop(key)
            keys[option] = list(groups.values())
    return keys
