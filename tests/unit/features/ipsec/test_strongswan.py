# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The configuration of another VPN is rejected, and harmless configuration files are restored."""

from __future__ import annotations

from pathlib import Path

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.features.ipsec import strongswan
from ansible_collections.overlay.ovn.plugins.module_utils.system.host_changes import Host

pytestmark = pytest.mark.once
# Debian's files, with the include lines of older releases.
STOCK = {
    "ipsec.conf": "config setup\n\t# uniqueids = no\n#conn sample\ninclude missing/*.conf\n",
    "ipsec.secrets": "# This file holds shared secrets\n\ninclude secrets.inc\n",
    "secrets.inc": "",
    "swanctl/swanctl.conf": "# connections {\n# }\ninclude conf.d/*.conf\n",
}


def write(etc: Path, files: dict[str, str]) -> None:
    for name, text in files.items():
        (etc / name).parent.mkdir(parents=True, exist_ok=True)
        (etc / name).write_text(text)


@pytest.mark.parametrize(
    ("files", "rejected"),
    [
        ({}, []),
        ({"ipsec.conf": f"{strongswan.GENERATED}\nconn ovn-1\n", "ipsec.secrets": f"{strongswan.GENERATED}\n: RSA key\n"}, []),
        ({"secrets.inc": "include ipsec.secrets\n"}, []),
        ({"ipsec.conf": "# Not for ovs-monitor-ipsec\nconn office\n"}, ["ipsec.conf"]),
        ({"missing/office.conf": "conn office\n"}, ["ipsec.conf"]),
        ({"ipsec.secrets": ": PSK Zq7secret\n"}, ["ipsec.secrets"]),
        ({"secrets.inc": ": PSK Zq7secret\n"}, ["ipsec.secrets"]),
        ({"swanctl/conf.d/office.conf": "connections {\n  office {\n  }\n}\n"}, ["swanctl/swanctl.conf"]),
    ],
)
def test_other_vpns_are_rejected(tmp_path: Path, files: dict[str, str], rejected: list[str]) -> None:
    write(tmp_path, {**STOCK, **files})
    faults = list(strongswan.configuration_faults(tmp_path))
    assert [fault.path for fault in faults] == [str(tmp_path / name) for name in rejected]
    assert "Zq7secret" not in str(faults)


def test_files_are_saved_once_and_restored(tmp_path: Path) -> None:
    write(tmp_path, STOCK)
    (tmp_path / "ipsec.secrets").chmod(0o600)
    before = {path: (path.read_text(), path.stat().st_mode) for path in tmp_path.glob("ipsec.*")}
    strongswan.save_configuration(Host(True, 1), tmp_path)
    assert set(tmp_path.glob("ipsec.*")) == set(before)
    for _run in range(2):
        strongswan.save_configuration(Host(False, 1), tmp_path)
        write(tmp_path, dict.fromkeys(strongswan.OVERWRITTEN, strongswan.GENERATED))
    for _run in range(2):
        strongswan.restore_configuration(tmp_path)
        assert {path: (path.read_text(), path.stat().st_mode) for path in tmp_path.glob("ipsec.*")} == before
