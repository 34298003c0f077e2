# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Fail any test in which the collection changes its host in check mode, whether the command is real or mocked.

Code runs in check mode if one of its callers in module_utils has a true `check_mode`, as a variable or as an attribute of `self` or `host`.
"""

import inspect
import re
import subprocess
from pathlib import Path
from types import SimpleNamespace

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.system import commands, files

# The command lines that change nothing outside a temporary directory. Every other command counts as a write.
READ_ONLY = (
    r"\S+ .*--version",
    r"(systemctl|true) (show|list-jobs|is-\w+)",
    r"(nsenter \S+ )?(ip|tc|bridge) .*\b(show|get|list|ping)\b",
    r"ip (-\S+ )*(xfrm policy|rule|route|address|link|neighbor)$",
    r"nft (-\S+ )*(list|--check)",
    r"ip6?tables\S*(-save| .*-S\b)",
    r"ufw (show|status)",
    r"firewall-(offline-)?cmd .*--(list|get|query|state)",
    r"nmcli .*\bshow\b",
    r"dnsmasq --test",
    r"ipsec status",
    r"vtysh .*(\bshow\b|--dryrun)",
    r"(docker|podman) .*\b(inspect|ls|ps|info|version)\b",
    r"apt-mark .*\bshow",
    r"apt-get .*(--simulate|\bdownload\b|Dir::State::lists)",
    r"dnf .*\brepoquery\b",
    r"rpm (-q|--query)",
    r"ov[sn]-appctl .*(version|show|status)",
    r"ovs-ofctl .*\bdump-",
    r"ovsdb-client .*\bbackup\b",
    r"python\S* -I -c",
    r"(apt-cache|dpkg-query|dpkg-deb|journalctl|openssl|ovn-trace|ovsdb-tool|ping|systemd-analyze|unshare) ",
)


def _in_check_mode():
    frame = inspect.currentframe()
    while frame := frame.f_back:
        if "/module_utils/" in frame.f_code.co_filename:
            names = frame.f_locals
            scopes = [names, *(getattr(names.get(owner), "__dict__", {}) for owner in ("self", "host"))]
            if any(scope.get("check_mode") is True for scope in scopes):
                return True
    return False


def _reject_write(command):
    line = " ".join([Path(command[0]).name, *map(str, command[1:])])
    if not any(re.match(pattern, line) for pattern in READ_ONLY) and _in_check_mode():
        pytest.fail(f"In check mode: {line}\nIf this command changes nothing, add it to READ_ONLY in {__file__}.")


def guard_check_mode(monkeypatch):
    """Check the commands that really run, and the files that are replaced."""
    sync = files.sync

    def run(command, **options):
        _reject_write(command)
        return subprocess.run(command, check=options.pop("check"), **options)

    def guarded_sync(path):
        _reject_write(["write", path])
        sync(path)

    monkeypatch.setattr(commands, "subprocess", SimpleNamespace(**vars(subprocess) | {"run": run}))
    monkeypatch.setattr(files, "sync", guarded_sync)


def mock_run(monkeypatch, module, output=""):
    """Replace run() in a file of the collection, and return the list of its commands. `output` is a string, or a function like run()."""
    calls = []

    def run(*command, **options):
        _reject_write(command)
        calls.append(command)
        return output(*command, **options) if callable(output) else output

    monkeypatch.setattr(module, "run", run)
    return calls
