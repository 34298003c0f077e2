# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The files and the firewall of the _host_config module, with real nftables. The Molecule scenarios cover its systemd units."""

from __future__ import annotations

import os
import subprocess
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.firewall.cluster import rules_are_loaded
from ansible_collections.overlay.ovn.plugins.module_utils.system import units
from ansible_collections.overlay.ovn.plugins.module_utils.system.commands import CommandError, find_program, run
from ansible_collections.overlay.ovn.plugins.module_utils.tasks.host.host_config import run_host_config

from ...support.central import central_settings

pytestmark = pytest.mark.once


def apply(**config: Any) -> list[str]:
    """Return the changes of a run. Check mode must predict them, and a second run must have none."""
    predicted, done, again = (run_host_config({"config": config, "timeout": 30}, check_mode) for check_mode in (True, False, False))
    assert predicted == done and not again["changed"]
    return done["changes"]


def test_only_new_content_changes_the_modification_time(tmp_path: Path) -> None:
    """A newer options file restarts the databases."""
    path = tmp_path / "new" / "options"
    file = {"path": str(path), "header": "# managed\n", "content": "A=1\n"}
    assert apply(files=[file]) == [f"write {path}"]
    os.utime(path, (1, 1))
    assert not apply(files=[{**file, "header": "# other\n"}, {**file, "content": "A=2\n", "keep": True}])
    path.chmod(0o666)
    assert apply(files=[file]) and (path.stat().st_mtime, path.stat().st_mode & 0o777) == (1, 0o644)
    for edited in (b"#A=1\n", b"B=2\nA=1\n", b"A=1\nB=2\n", b"\xff"):
        path.write_bytes(edited)
        assert apply(files=[file]) and path.read_text() == "# managed\nA=1\n"
    assert apply(files=[{"path": str(path.parent)}]) == [f"delete {path.parent}"]


def test_a_unit_that_has_reached_its_start_limit_is_started(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """Debian starts NSD on all addresses, so it fails five times beside another DNS server before it gets its configuration."""
    (tmp_path / "systemctl").write_text(f"""#!/bin/sh
cd {tmp_path}
case $1 in
    show) [ -e started ] && echo ActiveState=active || echo ActiveState=failed ;;
    reset-failed) touch reset ;;
    start) rm reset && touch started ;;
esac
""")
    (tmp_path / "systemctl").chmod(0o755)
    monkeypatch.setenv("PATH", str(tmp_path), prepend=os.pathsep)
    assert apply(units=[{"name": "nsd"}]) == ["start nsd"]


@pytest.fixture
def rules(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[dict[str, Any]]:
    """Yield the rules file of a central host, and make nft run in a network namespace of its own."""
    with subprocess.Popen(["unshare", "--net", "sh", "-c", "echo; cat"], stdin=subprocess.PIPE, stdout=subprocess.PIPE) as holder:
        assert holder.stdout and holder.stdout.readline()
        (tmp_path / "nft").write_text(f'#!/bin/sh\nexec nsenter --target={holder.pid} --net {find_program("nft")} "$@"\n')
        (tmp_path / "nft").chmod(0o755)
        monkeypatch.setenv("PATH", str(tmp_path), prepend=os.pathsep)
        monkeypatch.setattr(units, "SYSTEMCTL", "true")
        assert find_program("nft") == str(tmp_path / "nft")
        yield {**central_settings().firewall_files[0], "path": str(tmp_path / "rules")}


@pytest.mark.root
def test_the_firewall_is_loaded_repaired_and_removed(rules: dict[str, Any]) -> None:
    path = Path(rules["path"])
    assert apply(firewall=[rules]) and rules_are_loaded(path)
    for change in ("flush chain inet overlay_ovn_central input", "insert rule inet overlay_ovn_central central accept"):
        run("nft", change)
        assert len(apply(firewall=[rules])) == 1 and rules_are_loaded(path)
    with pytest.raises(CommandError, match="ovn_central_admitted"):
        run_host_config({"config": {"firewall": [{**rules, "content": rules["content"].replace(".13 ", ".13/99 ")}]}, "timeout": 30}, False)
    for content, warnings in ((rules["content"], 0), (rules["content"].replace(".13 ", ".14 "), 1)):
        kept = run_host_config({"config": {"firewall": [{**rules, "content": content, "keep": True}]}, "timeout": 30}, False)
        assert not kept["changed"] and len(kept["warnings"]) == warnings
    assert not apply(firewall=[rules])
    assert apply(firewall=[{"path": str(path)}]) and not path.exists() and not run("nft", "list ruleset")
