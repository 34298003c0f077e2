# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Find the files that can define the variables of a host, and the definitions in them.

ansible-core has no public function that returns the origin of a value. It can print one, but only with the neighboring lines, which may
contain passwords. These files are therefore read again, and never supply a value to the roles.
"""

from __future__ import annotations

import os
import re
from collections.abc import Iterable, Iterator, Mapping
from contextlib import suppress
from dataclasses import dataclass
from functools import cached_property
from pathlib import Path
from typing import Any

import yaml
from ansible import context
from ansible.errors import AnsibleError
from ansible.module_utils.common.yaml import SafeLoader

from ..inventory.inventory_sources import inventory_files

UNREADABLE = (OSError, ValueError, RecursionError, yaml.YAMLError, AnsibleError)
INVENTORY, PLAYBOOK, VARIABLES = "inventory", "playbook", "variables"
VAULT_HEADER = "$ANSIBLE_VAULT"


class _Constructor(yaml.constructor.SafeConstructor):
    def construct_tagged(self, _suffix: str, node: yaml.Node) -> Any:
        """Ignore the tags !vault and !unsafe."""
        if isinstance(node, yaml.MappingNode):
            return self.construct_mapping(node, deep=True)
        return self.construct_sequence(node, deep=True) if isinstance(node, yaml.SequenceNode) else node.value


_Constructor.add_multi_constructor("!", _Constructor.construct_tagged)


@dataclass
class Definition:
    """A variable, or a part of its value, as a file has it."""

    file: str
    line: int
    node: yaml.Node

    def __str__(self) -> str:
        return f"{self.file}:{self.line}"

    @cached_property
    def value(self) -> Any:
        with suppress(*UNREADABLE):
            return _Constructor().construct_document(self.node)
        return None

    @cached_property
    def children(self) -> dict[str, Definition]:
        """The items of a list or dictionary, by index or key."""
        if isinstance(self.node, yaml.MappingNode):
            with suppress(*UNREADABLE):
                _Constructor().flatten_mapping(self.node)
            return {str(key.value): Definition(self.file, key.start_mark.line + 1, item) for key, item in self.node.value}
        items = self.node.value if isinstance(self.node, yaml.SequenceNode) else ()
        return {str(index): Definition(self.file, item.start_mark.line + 1, item) for index, item in enumerate(items)}

    def section(self, key: str) -> dict[str, Definition]:
        return self.children[key].children if key in self.children else {}


class SourceFile:
    """A file that is read and parsed on first use. An unreadable one has no definitions."""

    def __init__(self, path: str, kind: str, loader: Any) -> None:
        self._path, self._kind, self._loader = path, kind, loader
        self.name = path.removeprefix(os.getcwd() + os.sep)

    @cached_property
    def _stored(self) -> str:
        with suppress(*UNREADABLE):
            return Path(self._path).read_text(encoding="utf-8", errors="replace")
        return ""

    @property
    def is_encrypted(self) -> bool:
        return self._stored.startswith(VAULT_HEADER)

    @cached_property
    def text(self) -> str:
        if not self.is_encrypted:
            return self._stored
        with suppress(*UNREADABLE):
            if hasattr(self._loader, "get_text_file_contents"):  # since ansible-core 2.19
                return str.__str__(self._loader.get_text_file_contents(self._path))
            decrypted = self._loader.get_real_file(self._path)
            try:
                return Path(decrypted).read_text(encoding="utf-8", errors="replace")
            finally:
                self._loader.cleanup_tmp_file(decrypted)
        return ""

    @cached_property
    def sections(self) -> list[tuple[str, dict[str, Definition]]]:
        """The variables of each group or host. Outside inventory files, the group is all."""
        with suppress(*UNREADABLE):
            root = Definition(self.name, 1, yaml.compose(self.text, SafeLoader))
            if self._kind != INVENTORY:
                return (
                    [("all", root.children)]
                    if self._kind == VARIABLES
                    else [("all", play.section("vars")) for play in root.children.values()]
                )
            if isinstance(root.node, yaml.MappingNode):
                return list(_group_sections(root.children))
        return list(self._ini_sections()) if self._kind == INVENTORY else []

    def _ini_sections(self) -> Iterator[tuple[str, dict[str, Definition]]]:
        group, kind = "", ""
        for number, line in enumerate(map(str.strip, self.text.split("\n")), 1):
            if header := re.match(r"\[([^]:]+):?(\w*)\]", line):
                group, kind = header.groups()
            for name, text in re.findall(r"^(\w+)\s*=\s*(.*)" if kind == "vars" else r"""\s(\w+)=("[^"]*"|'[^']*'|\S+)""", line):
                node = yaml.ScalarNode("tag:yaml.org,2002:str", text.strip("\"'"))
                yield group if kind == "vars" else line.split()[0], {name: Definition(self.name, number, node)}


def _group_sections(groups: Mapping[str, Definition]) -> Iterator[tuple[str, dict[str, Definition]]]:
    for name, group in groups.items():
        yield name, group.section("vars")
        yield from _group_sections(group.section("children"))
        yield from ((host, own.children) for host, own in group.section("hosts").items())


class SourceFiles:
    """The inventory with its group_vars and host_vars, the playbooks, the files of their roles and vars_files, and those of -e @FILE."""

    def __init__(self, loader: Any, inventories: Iterable[str], roles: Iterable[str] = (), vars_files: Iterable[str] = ()) -> None:
        self.loader = loader
        inventories, playbooks = (list(filter(os.path.exists, paths)) for paths in (inventories, context.CLIARGS.get("args") or ()))
        self._directories = list(
            dict.fromkeys(os.path.abspath(path if os.path.isdir(path) else os.path.dirname(path)) for path in (*inventories, *playbooks))
        )
        self._inventories = self._files((file for path in inventories for file in inventory_files(path)), INVENTORY)
        of_roles = [file for role in roles for name in ("defaults", "vars") for file in loader.find_vars_files(role, name)]
        extra = [each[1:] for each in context.CLIARGS.get("extra_vars") or () if each.startswith("@")]
        self._others = [*self._files(playbooks, PLAYBOOK), *self._files([*vars_files, *of_roles, *extra], VARIABLES)]
        self._owned: dict[tuple[str, str], list[SourceFile]] = {}

    def of(self, variables: Mapping[str, Any]) -> list[SourceFile]:
        """Return the files that apply to the host with these variables."""
        *groups, host = owners(variables)
        return [
            *self._inventories,
            *(file for group in groups for file in self._of_owner("group_vars", group)),
            *self._of_owner("host_vars", host),
            *self._others,
        ]

    def unencrypted(self, variables: Mapping[str, Any]) -> list[SourceFile]:
        """Return the files that every run may search. Before ansible-core 2.19, decrypting needs a temporary file."""
        return [file for file in self.of(variables) if not file.is_encrypted]

    def definitions(self, variables: Mapping[str, Any], name: str) -> list[Definition]:
        """Return all definitions of a variable for a host, including those that others override."""
        applying = owners(variables)
        return [
            own[name]
            for file in self.of(variables)
            if name in file.text
            for owner, own in file.sections
            if owner in applying and name in own
        ]

    def _of_owner(self, folder: str, owner: str) -> list[SourceFile]:
        if (folder, owner) not in self._owned:
            paths = (path for base in self._directories for path in self.loader.find_vars_files(os.path.join(base, folder), owner))
            self._owned[folder, owner] = self._files(paths, VARIABLES)
        return self._owned[folder, owner]

    def _files(self, paths: Iterable[str], kind: str) -> list[SourceFile]:
        """A pipe such as /dev/stdin cannot be read again."""
        absolute = dict.fromkeys(os.path.abspath(os.path.expanduser(os.fsdecode(path))) for path in paths)
        return [SourceFile(path, kind, self.loader) for path in absolute if os.path.isfile(path)]


def owners(variables: Mapping[str, Any]) -> list[str]:
    """Return the groups of a host, followed by its name."""
    return ["all", *variables.get("group_names", ()), variables["inventory_hostname"]]
