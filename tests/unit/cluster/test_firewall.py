# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Changes to the loaded firewall of the cluster ports are detected, with real nftables in a network namespace."""

from __future__ import annotations

import subprocess
from pathlib import Path

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.firewall import cluster, nftables

from ...support.central import central_settings

pytestmark = [pytest.mark.once, pytest.mark.root]


@pytest.mark.parametrize(
    "change",
    [
        "",
        "flush chain {} input",
        "insert rule {} central accept",
        "insert rule {} central ip saddr 198.18.0.99 accept",
        "add table {} {{ flags dormant; }}",
        "delete table {}",
        "replace rule {} central handle 6 ip saddr 0.0.0.0/0 accept",
    ],
)
def test_only_the_rules_of_the_file_count_as_loaded(change: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    admitted = [
        "198.18.0.11",
        "198.18.0.12/32",
        "198.18.2.7/24",
        "FD42:0:0::011",
        "10.0.0.0-10.0.0.255",
        "{10.1.0.9,10.1.0.2}",
        "{ 10.2.0.1 }",
    ]
    rules, changes = tmp_path / "rules", tmp_path / "changes"
    rules.write_text(central_settings(ovn_central_admitted=admitted).firewall_rules)
    changes.write_text(change.format("inet overlay_ovn_central") + "\n")
    isolated = ["unshare", "--net", "sh", "-ec", f'nft -f {rules}; nft -f {changes}; "$@" || true', "sh"]
    monkeypatch.setattr(nftables, "command_output", lambda *command: subprocess.check_output([*isolated, *command], text=True))
    assert cluster.rules_are_loaded(rules) is (not change)
