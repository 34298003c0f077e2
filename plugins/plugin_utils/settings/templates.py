# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Find out from the text of templates which facts they need. Evaluating them would miss a fact that has a default."""

from __future__ import annotations

import re
from collections.abc import Collection, Mapping
from typing import Any

from .variables import plain

# Connection and magic variables have the same prefix as facts. The bare prefix occurs in names such as 'ansible_' ~ interface.
FACT = re.compile(
    r"ansible_(?!(host|port|user|connection|become\w*|ssh_(?!host_key)\w+|python_interpreter|play\w+|check_mode|diff_mode|"
    r"run_tags|skip_tags|limit|version|verbosity|forks|managed|inventory_sources|config_file)$)\w*"
)
COMMON = {"min", "network"}
# The facts outside the common subsets, by subset.
SUBSETS = {
    "hardware": re.compile(
        r"(ansible_)?(processor\w*|mem\w+_mb|swap\w+_mb|(product|board|bios)_\w+|chassis_(serial|vendor|version|asset_tag)|"
        r"system_vendor|form_factor|mounts|devices|device_links|lvm|uptime_seconds)"
    ),
    "virtual": re.compile(r"(ansible_)?virtualization_\w+"),
}


class Templates:
    """Reads variables before templating. Hosts share the values of their groups, so each value is read once."""

    def __init__(self) -> None:
        # The value is kept, so that no other object gets its ID.
        self._read: dict[int, tuple[Any, set[str]]] = {}

    def words(self, variables: Mapping[str, Any], name: str) -> set[str]:
        """Return the names and quoted strings in the templates of a variable, and of the variables that it references."""
        found: set[str] = set()
        pending = [name]
        while pending:
            added = self._own_words(variables[pending.pop()]) - found
            found |= added
            pending += [word for word in added - {"hostvars", "vars", "groups"} if word in variables and not FACT.fullmatch(word)]
        return found

    def _own_words(self, value: Any) -> set[str]:
        if id(value) not in self._read:
            strings: list[Any] = []
            plain(value, strings.append)
            text = " ".join(each for each in strings if isinstance(each, str) and ("{{" in each or "{%" in each))
            self._read[id(value)] = value, {*re.findall(r"\w+", text), *re.findall(r"""['"]([\w.:-]+)['"]""", text)}
        return self._read[id(value)][1]


def fact_subsets(words: Collection[str]) -> set[str]:
    """Return the subsets of facts that templates with these words need. The file of a template lookup may use any common fact."""
    if not any(map(FACT.fullmatch, words)) and not ("template" in words and "lookup" in words):
        return set()
    return {*COMMON, *(subset for subset, pattern in SUBSETS.items() if any(map(pattern.fullmatch, words)))}
