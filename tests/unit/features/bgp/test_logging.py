# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Passwords stay out of the host's system log."""

from __future__ import annotations

import pytest
from ansible.module_utils import basic

from ansible_collections.overlay.ovn.plugins.module_utils.features.bgp.speaker import ARGUMENTS
from ansible_collections.overlay.ovn.plugins.module_utils.run import Module

pytestmark = pytest.mark.once


@pytest.mark.parametrize("password", ["Zq7plain", "Zq7\\x", "Zq7'\""])
def test_the_logged_invocation_has_no_password(monkeypatch: pytest.MonkeyPatch, password: str) -> None:
    logged: list[str] = []
    monkeypatch.setattr(
        basic, "_load_params", lambda: {"peers": [{"address": "198.18.0.1", "asn": 1, "password": password, "uplinks": []}]}
    )
    monkeypatch.setattr(basic.AnsibleModule, "log", lambda _module, *record: logged.append(str(record)))
    Module(ARGUMENTS)
    assert "198.18.0.1" in logged[0] and "Zq7" not in logged[0]
