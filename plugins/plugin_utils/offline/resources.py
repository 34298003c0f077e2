# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Set invalid resources aside, so that the validation can continue with the others."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Mapping
from dataclasses import replace
from typing import Any

from ansible_collections.overlay.ovn.plugins.module_utils.errors import Fault, Lack, first_few

from ..settings.inventory_paths import translated
from .report import Report

PATH = re.compile(r"(\w+)\[(\d+)\](?:\.(\w+))?")
# The validation of the inventory's references has already reported these.
REFERENCE = re.compile(r"ovn_(networks|instances)\[\d+\](\.nics\[\d+\])?\.(network|provider)")
# No other resource becomes invalid without these options, so their resource can stay.
DISPENSABLE = ("dns_", "security_", "description", "user", "port_security", "mtu", "bridge_mtu", "ingress", "egress", "addresses")


class Remaining:
    """The items of the resource lists that are still being validated, by their position in the inventory."""

    def __init__(self, report: Report) -> None:
        self._report = report
        self.items: dict[str, dict[int, Any]] = {}
        # Whether the site's resources are all present and unmodified. Expectations are no resources.
        self.complete = True
        self._names: set[str] = set()
        self._has_unnamed = False
        self._lacks_instances = False
        self._dependents: list[str] = []

    @property
    def lists(self) -> dict[str, list[Any]]:
        return {name: list(items.values()) for name, items in self.items.items()}

    def paths(self) -> dict[str, list[str]]:
        return {name: [f"{name}[{index}]" for index in items] for name, items in self.items.items()}

    def settle(self, check: Callable[[], list[Fault]]) -> bool:
        """Report the errors of a check, and repeat it without their resources. Return whether it passes in the end."""
        while faults := check():
            own = [fault for fault in faults if not self._is_consequence(fault)]
            self._report.add(own)
            self._dependents += [fault.path.partition(".")[0] for fault in faults if self._is_consequence(fault)]
            if not self.discard(fault.path for fault in faults):
                return False
        return True

    def discard(self, paths: Iterable[str]) -> bool:
        """Remove the lists, resources or dispensable options at some paths, and return whether any existed."""
        found = False
        for name, index, option in dict.fromkeys(match.groups("") if (match := PATH.match(path)) else (path, "", "") for path in paths):
            if name not in self.items or index and int(index) not in self.items[name]:
                continue
            found, self.complete = True, self.complete and name == "ovn_expectations"
            item = self.items[name][int(index)] if index else self.items.pop(name)
            if not index:
                self._forget(name, None)
            elif option.startswith(DISPENSABLE) and option in item:
                self.items[name][int(index)] = {key: value for key, value in item.items() if key != option}
            else:
                self._forget(name, self.items[name].pop(int(index)))
        return found

    def report_dependents(self) -> None:
        if paths := dict.fromkeys(self._dependents):
            self._report.skip(f"what depends on an invalid or unknown resource ({len(paths)} in total): {first_few(paths)}")

    def _forget(self, variable: str, item: Any) -> None:
        """Record the name of a removed resource. The networks of an uplink and the contents of a network are removed with it."""
        name = _text(item, "name")
        self._names.add(name)
        self._has_unnamed |= item is None and variable != "ovn_expectations" or variable == "ovn_container_pools"
        self._lacks_instances |= variable == "ovn_instances"
        if variable not in ("ovn_uplinks", "ovn_networks"):
            return
        known = {"", "none", *(_text(each, "name") for each in self.items.get(variable, {}).values())}
        users = ["ovn_networks"] if variable == "ovn_uplinks" else [each for each in self.items if each != "ovn_networks"]
        paths = [
            f"{user}[{index}]"
            for user in users
            for index, each in self.items.get(user, {}).items()
            if (missing := _references(each) - known) and (not name or name in missing)
        ]
        self._dependents += paths
        self.discard(paths)

    def _is_consequence(self, fault: Fault) -> bool:
        words = [word.strip(".") for word in re.findall(r"[\w.-]+", fault.message)]
        if self._lacks_instances and isinstance(fault.message, Lack) and "port_security" in words:
            return True  # a removed instance may declare the address
        return isinstance(fault.message, Lack) and bool(
            self._has_unnamed or REFERENCE.fullmatch(fault.path) or self._names.intersection(filter(None, words))
        )


def located(faults: Iterable[Fault], paths: Mapping[str, list[str]]) -> list[Fault]:
    """Return errors with the paths of the inventory. `paths` has them for each list that was validated."""
    return [replace(fault, path=translated(fault.path, paths), message=translated(fault.message, paths)) for fault in faults]


def _text(item: Any, option: str) -> str:
    value = item.get(option) if isinstance(item, dict) else None
    return str(value).strip() if isinstance(value, (str, int)) else ""


def _references(item: Any) -> set[str]:
    nics = item.get("nics") if isinstance(item, dict) else None
    return {
        _text(each, option)
        for each in (item, *(nics if isinstance(nics, list) else ()))
        for option in ("network", "provider", "target_network")
    }
