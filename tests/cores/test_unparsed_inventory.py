# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Detecting an unparsed inventory source depends on internals of ansible-core."""

from __future__ import annotations

from pathlib import Path

from ansible.inventory.manager import InventoryManager
from ansible.parsing.dataloader import DataLoader
from ansible.vars.hostvars import HostVars
from ansible.vars.manager import VariableManager

from ansible_collections.overlay.ovn.plugins.plugin_utils.inventory.inventory_sources import inventory_problem


def test_only_the_unparsed_source_is_reported(tmp_path: Path) -> None:
    for name, text in (("hosts.yml", "all: {hosts: {h0: }}"), ("typo.yml", "all: {vars: {a: 1}"), ("ignored.orig", "all: {")):
        (tmp_path / name).write_text(text)
    loader = DataLoader()
    inventory = InventoryManager(loader, [str(tmp_path), "h1,"])
    assert inventory_problem(HostVars(inventory, VariableManager(loader, inventory), loader)).endswith(f"source {tmp_path}/typo.yml")
