# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Read Ansible variables as plain Python data. Each variable is resolved at most once, and only actual templates go through Jinja."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping
from functools import cached_property
from typing import Any

from ansible.errors import AnsibleError
from jinja2 import StrictUndefined, Undefined, UndefinedError

from ansible_collections.overlay.ovn.plugins.module_utils.errors import UNTOUCHED, first_few
from ansible_collections.overlay.ovn.plugins.module_utils.input.normalize import OMIT
from ansible_collections.overlay.ovn.plugins.plugin_utils.inventory.booleans import to_bool

from ..runtime import run_state
from .play_variables import PlayVariables

# These variables contain no templates and grow with the site, so they are not copied.
LITERAL = frozenset({"groups", "ansible_facts", "ansible_play_hosts", "ansible_play_hosts_all", "ansible_play_batch"})
ENCRYPTED = ("EncryptedString", "AnsibleVaultEncryptedUnicode")
OMITTED = object()
# In the validate playbook, this variable lists the settings of a host that were omitted or have stand-in values.
UNKNOWN = "__unknown_settings"
# The hosts whose facts a template needs, but could not be gathered.
WITHOUT_FACTS: run_state.Log[str] = run_state.Log("run/without-facts")


def plain(value: Any, resolve: Callable[[Any], Any] | None = None) -> Any:
    """Return a copy of a value without Ansible's subclasses and omitted items. `resolve` evaluates templates and encrypted strings."""
    if isinstance(value, str):
        if resolve and "{" in value:
            return resolve(value)
        return OMITTED if value.startswith(OMIT) else str.__str__(value)
    if isinstance(value, Mapping):
        return {plain(key): item for key, given in value.items() if (item := plain(given, resolve)) is not OMITTED}
    if isinstance(value, (list, tuple)):
        return [item for given in value if (item := plain(given, resolve)) is not OMITTED]
    if type(value).__name__ in ENCRYPTED:
        return resolve(value) if resolve else str(value)
    return next((kind(value) for kind in (bool, int, float) if isinstance(value, kind)), value)


def as_written(value: Any) -> Any:
    """Return a value before templating, for comparisons. Encrypted strings become None, because they need the vault password."""
    return plain(value, lambda text: text if isinstance(text, str) else None)


def unresolved(value: Any) -> Iterator[Undefined]:
    """Yield the templates in a value that could not be evaluated."""
    pending = [value]
    while pending:
        if isinstance(item := pending.pop(), Undefined):
            yield item
        elif isinstance(item, (dict, list, tuple)):
            pending += item.values() if isinstance(item, dict) else item


def require_resolved(value: Any) -> Any:
    """Return `value`, or raise UndefinedError if it contains a template that could not be evaluated."""
    for item in unresolved(value):
        str(item)
    return value


class Variables(Mapping[str, Any]):
    """The variables of one task or host.

    A template that cannot be evaluated, for example because it needs facts, becomes a StrictUndefined and fails only where it is used.
    Without a templar, all values are taken literally.
    """

    def __init__(self, raw: Mapping[str, Any], templar: Any = None) -> None:
        self.raw = raw
        self._parent_templar = templar
        self._resolved: dict[str, Any] = {}

    def __getitem__(self, name: str) -> Any:
        if name in LITERAL:
            return self.raw[name]
        if name not in self._resolved:
            value = plain(self.raw[name], self._parent_templar and (lambda template: self._evaluate(name, template)))
            self._resolved[name] = None if value is OMITTED else value
        return self._resolved[name]

    def __contains__(self, name: object) -> bool:
        return name in self.raw

    def __iter__(self) -> Iterator[str]:
        return iter(self.raw)

    def __len__(self) -> int:
        return len(self.raw)

    def value(self, name: str, default: Any = None) -> Any:
        """Return a variable, or `default` if it is undefined or null. Raise UndefinedError if it is a template that fails."""
        value = self.get(name)
        if isinstance(value, Undefined):
            require_resolved(value)
        return default if value is None else value

    def optional(self, name: str, default: Any = None) -> Any:
        """Return a variable of a host that does not use it, or `default` even if it is a template that fails."""
        return self.value(name, default) if self.is_resolved(name) else default

    def is_resolved(self, name: str) -> bool:
        return next(unresolved(self.get(name)), None) is None

    def is_set(self, name: str) -> bool:
        return self.get(name) is not None

    def flag(self, name: str, default: bool = False) -> bool:
        """Return a boolean variable, or raise InvalidInput with its name."""
        return to_bool(self.value(name, default), name)

    @cached_property
    def hostvars(self) -> HostVariables:
        return HostVariables(self.raw.get("hostvars", {}), self._parent_templar, self.raw)

    @cached_property
    def templar(self) -> Any:
        return self._parent_templar.copy_with_new_env(available_variables=self.raw)

    def _evaluate(self, name: str, template: Any) -> Any:
        try:
            return plain(self.templar.template(template))
        except (AnsibleError, UndefinedError) as exc:
            if type(exc).__name__ == "AnsibleValueOmittedError":
                return OMITTED
            where = f" for {self.raw['inventory_hostname']}" if "inventory_hostname" in self.raw else ""
            return StrictUndefined(hint=f"{name}: a template cannot be evaluated{where}: {str(exc).rstrip('.')}. {_remedy()} {UNTOUCHED}")


def _remedy() -> str:
    if hosts := sorted(set(run_state.items(WITHOUT_FACTS))):
        return f"The facts of {first_few(hosts)} could not be gathered. If the variable needs them, restore the connection or set a literal value."
    return "Correct the variable."


class HostVariables(Mapping[str, Variables]):
    """Ansible's hostvars, with each host loaded once, and with the play and role variables of `task`."""

    def __init__(self, source: Mapping[str, Any], templar: Any = None, task: Mapping[str, Any] | None = None) -> None:
        self.source = source
        self._templar, self._task = templar, task or {}
        self._hosts: dict[str, Variables] = {}
        self._inventory: dict[str, Mapping[str, Any]] = {}

    def __getitem__(self, host: str) -> Variables:
        if host not in self._hosts:
            if host not in self.source:
                raise KeyError(host)
            self._hosts[host] = Variables({**self._play.apply(host, self.of_inventory(host)), "hostvars": self.source}, self._templar)
            self._hosts[host].hostvars = self
        return self._hosts[host]

    @cached_property
    def _play(self) -> PlayVariables:
        host = self._task.get("inventory_hostname", "")
        return PlayVariables(self._task, self.of_inventory(host) if host and host in self.source else {})

    def of_inventory(self, host: str) -> Mapping[str, Any]:
        """Return the variables of a host before templating, without those of the play."""
        if host not in self._inventory:
            self._inventory[host] = getattr(self.source, "raw_get", self.source.__getitem__)(host)
        return self._inventory[host]

    def __contains__(self, host: object) -> bool:
        return host in self.source

    def __iter__(self) -> Iterator[str]:
        return iter(self.source)

    def __len__(self) -> int:
        return len(self.source)

    def raw_get(self, host: str) -> Mapping[str, Any]:
        """Return the variables of a host before templating."""
        return self[host].raw
